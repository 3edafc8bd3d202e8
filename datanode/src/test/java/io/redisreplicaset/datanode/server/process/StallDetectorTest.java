package io.redisreplicaset.datanode.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class StallDetectorTest {
    private static final long MILLIS = 1_000_000;

    private final StallDetector stalls = new StallDetector(300 * MILLIS, 0);

    @Test
    void an_event_loop_stall_is_reported_once() {
        assertThat(stalls.isNew(100 * MILLIS, 399 * MILLIS)).isFalse();
        assertThat(stalls.quietNanos(399 * MILLIS)).isEqualTo(MILLIS);

        assertThat(stalls.isNew(100 * MILLIS, 400 * MILLIS)).isTrue();

        assertThat(stalls.quietNanos(400 * MILLIS)).isEqualTo(300 * MILLIS);
        assertThat(stalls.isNew(100 * MILLIS, 700 * MILLIS)).isFalse();
    }

    @Test
    void a_second_stall_is_reported_separately() {
        assertThat(stalls.isNew(0, 300 * MILLIS)).isTrue();

        assertThat(stalls.isNew(500 * MILLIS, 800 * MILLIS)).isTrue();
    }

    @Test
    void time_before_the_detector_started_is_ignored() {
        assertThat(stalls.isNew(-5000 * MILLIS, 299 * MILLIS)).isFalse();
    }

    @Test
    void an_idle_main_thread_is_not_reported_as_stalled() {
        assertThat(new StallDetector(MILLIS, 0).isNew(0, 150 * MILLIS)).isFalse();
    }
}
