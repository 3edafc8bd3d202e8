package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SnapshotStallDetectorTest {
    private static final long SECOND = 1_000_000_000L;

    private final SnapshotStallDetector detector = new SnapshotStallDetector(0);

    @Test
    void reports_a_job_without_progress_for_ten_seconds() {
        for (int second = 1; second <= 11; second++) {
            assertThat(detector.isStalled(7, second * SECOND)).isFalse();
        }
        assertThat(detector.isStalled(7, 12 * SECOND)).isTrue();
    }

    @Test
    void progress_resets_the_stall_timer() {
        for (int second = 1; second < 100; second++) {
            assertThat(detector.isStalled(second / 9, second * SECOND)).isFalse();
        }
    }

    @Test
    void a_freeze_of_the_whole_process_is_not_reported_as_a_snapshot_stall() {
        assertThat(detector.isStalled(7, SECOND)).isFalse();
        assertThat(detector.isStalled(7, 60 * SECOND)).isFalse();
        assertThat(detector.isStalled(7, 61 * SECOND)).isFalse();
    }
}
