package io.redisreplicaset.datanode.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class StallDetectorTest {
    private static final long MILLIS = 1_000_000;

    private final StallDetector stalls = new StallDetector(300 * MILLIS, 0);

    @Test
    void an_iteration_that_takes_the_whole_period_is_reported_once() {
        assertThat(stalls.isNew(100 * MILLIS, 399 * MILLIS)).isFalse();
        assertThat(stalls.quietNanos(399 * MILLIS)).isEqualTo(MILLIS);

        assertThat(stalls.isNew(100 * MILLIS, 400 * MILLIS)).isTrue();

        assertThat(stalls.quietNanos(400 * MILLIS)).isEqualTo(300 * MILLIS);
        assertThat(stalls.isNew(100 * MILLIS, 700 * MILLIS)).isFalse();
    }

    @Test
    void the_next_long_iteration_is_reported_again() {
        assertThat(stalls.isNew(0, 300 * MILLIS)).isTrue();

        assertThat(stalls.isNew(500 * MILLIS, 800 * MILLIS)).isTrue();
    }

    @Test
    void what_was_before_the_watch_began_does_not_count() {
        assertThat(stalls.isNew(-5000 * MILLIS, 299 * MILLIS)).isFalse();
    }

    @Test
    void the_sleep_of_an_idle_main_thread_is_no_stall_however_short_the_period() {
        assertThat(new StallDetector(MILLIS, 0).isNew(0, 150 * MILLIS)).isFalse();
    }
}
