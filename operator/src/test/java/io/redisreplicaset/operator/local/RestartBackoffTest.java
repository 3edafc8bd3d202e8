package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RestartBackoffTest {
    private static final Duration AT_ONCE = Duration.ofMillis(300);

    @Test
    void the_first_restart_has_a_short_delay() {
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
    void the_backoff_resets_after_a_node_has_run_for_a_while() {
        RestartBackoff pause = RestartBackoff.NONE.after(AT_ONCE).after(AT_ONCE).after(AT_ONCE);

        assertThat(pause.after(Duration.ofSeconds(11)).length()).isEqualTo(Duration.ofMillis(200));
    }
}
