package io.redisreplicaset.datanode.engine.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SnapshotThrottleTest {
    private static final long BUDGET = 400_000_000;

    @Test
    void nothing_is_done_while_a_snapshot_holds_little() {
        assertThat(SnapshotThrottle.of(0, BUDGET)).isEqualTo(new SnapshotThrottle(false, 0));
        assertThat(SnapshotThrottle.of(BUDGET / 4, BUDGET)).isEqualTo(new SnapshotThrottle(false, 0));
    }

    @Test
    void first_the_reader_hurries_and_then_writes_wait() {
        assertThat(SnapshotThrottle.of(BUDGET / 4 + 1, BUDGET)).isEqualTo(new SnapshotThrottle(true, 0));
        assertThat(SnapshotThrottle.of(BUDGET / 2, BUDGET)).isEqualTo(new SnapshotThrottle(true, 0));
        assertThat(SnapshotThrottle.of(BUDGET / 4 * 3, BUDGET)).isEqualTo(new SnapshotThrottle(true, 500_000));
    }

    @Test
    void no_iteration_waits_longer_than_a_millisecond() {
        assertThat(SnapshotThrottle.of(BUDGET, BUDGET).delayNanos()).isEqualTo(1_000_000);
        assertThat(SnapshotThrottle.of(BUDGET * 2, BUDGET).delayNanos()).isEqualTo(1_000_000);
        assertThat(SnapshotThrottle.of(1, 0).delayNanos()).isEqualTo(1_000_000);
    }
}
