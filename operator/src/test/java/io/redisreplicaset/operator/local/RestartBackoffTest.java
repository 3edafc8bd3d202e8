package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RestartBackoffTest {
    private static final Duration AT_ONCE = Duration.ofMillis(300);

    @Test
    void a_node_that_ended_is_started_again_soon() {
        assertThat(RestartBackoff.NONE.after(Duration.ofDays(1)).length()).isEqualTo(Duration.ofMillis(200));
    }

    @Test
    void repeated_exits_double_the_backoff_up_to_a_limit() {
        List<Long> pauses = new ArrayList<>();
        RestartBackoff pause = RestartBackoff.NONE;
        for (int end = 0; end < 9; end++) {
            pause = pause.after(AT_ONCE);
            pauses.add(pause.length().toMillis());
        }

        assertThat(pauses).containsExactly(200L, 400L, 800L, 1600L, 3200L, 6400L, 10_000L, 10_000L, 10_000L);
    }

    @Test
    void one_that_ran_for_a_while_has_not_failed_at_its_start() {
        RestartBackoff pause = RestartBackoff.NONE.after(AT_ONCE).after(AT_ONCE).after(AT_ONCE);

        assertThat(pause.after(Duration.ofSeconds(11)).length()).isEqualTo(Duration.ofMillis(200));
    }
}
