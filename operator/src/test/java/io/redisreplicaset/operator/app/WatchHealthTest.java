package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class WatchHealthTest {
    private final WatchHealth health = new WatchHealth();

    private List<String> probe(int second, String... down) {
        return health.failing(Set.of(down), Instant.ofEpochSecond(second));
    }

    @Test
    void a_watch_that_stays_down_fails_from_the_second_probe_until_it_is_back() {
        assertThat(probe(0, "pods")).isEmpty();
        assertThat(probe(5, "pods", "services")).containsExactly("pods");
        assertThat(probe(10, "pods", "services")).containsExactly("pods", "services");
        assertThat(probe(15)).isEmpty();
    }

    @Test
    void renewals_that_follow_each_other_are_no_failure() {
        assertThat(probe(0, "pods")).isEmpty();
        assertThat(probe(5, "services")).isEmpty();
        assertThat(probe(10, "pods")).isEmpty();
    }

    @Test
    void two_probes_within_one_renewal_are_no_failure() {
        assertThat(probe(0, "pods")).isEmpty();
        assertThat(probe(1, "pods")).isEmpty();
    }
}
