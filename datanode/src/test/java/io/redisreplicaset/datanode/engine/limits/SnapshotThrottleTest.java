package io.redisreplicaset.datanode.engine.limits;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SnapshotThrottleTest {
    private static final long MIB = 1 << 20;
    private static final long SPAN_BYTES = 64 << 10;
    private static final long STEP_NANOS = 200_000_000;
    private static final int STEPS = 1000;

    private final SnapshotThrottle throttle = new SnapshotThrottle(100 * MIB, 0, 0);

    @Test
    void during_a_snapshot_a_write_is_admitted_only_if_it_fits_its_share_of_the_spare_memory() {
        assertThat(throttle.admits(75 * MIB, 100 * MIB)).isTrue();
        assertThat(throttle.admits(76 * MIB, 100 * MIB)).isFalse();
    }

    @Test
    void an_exhausted_write_allowance_is_not_refilled_while_the_snapshot_makes_no_progress() {
        for (int step = 1; step <= STEPS; step++) {
            throttle.advance(25 * MIB, 0, step, step * STEP_NANOS);
            assertThat(throttle.admits(1, 25 * MIB)).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 3", "10, 40"})
    void throttled_writes_never_stall_long_even_if_spare_memory_shrinks_during_the_snapshot(
            long lostMib, int maxWaitSteps) {
        long spare = 100 * MIB;
        int servedAt = 0;
        for (int step = 0; step < STEPS; step++) {
            spare -= step == STEPS / 2 ? lostMib * MIB : 0;
            throttle.advance(spare, (double) step / STEPS, step, step * STEP_NANOS);
            while (throttle.admits(100, spare)) {
                spare -= SPAN_BYTES;
                servedAt = step;
            }
            assertThat(step - servedAt).isLessThanOrEqualTo(maxWaitSteps);
        }
        assertThat(spare).isBetween(-SPAN_BYTES, SPAN_BYTES);
    }

    @Test
    void freeing_memory_during_a_snapshot_admits_more_writes() {
        throttle.advance(0, 0.5, 1, 0);
        throttle.advance(80 * MIB, 0.5, 2, 0);

        assertThat(throttle.admits(70 * MIB, 80 * MIB)).isTrue();
        assertThat(throttle.admits(71 * MIB, 80 * MIB)).isFalse();
    }

    @Test
    void writes_do_not_wait_while_the_disk_hangs() {
        throttle.advance(0, 0, 0, SnapshotThrottle.STALLED_NANOS);
        assertThat(throttle.admits(1, 0)).isFalse();

        throttle.advance(0, 0, 0, SnapshotThrottle.STALLED_NANOS + 1);
        assertThat(throttle.admits(1, 0)).isTrue();

        throttle.advance(0, 0, 1, SnapshotThrottle.STALLED_NANOS + 2);
        assertThat(throttle.admits(1, 0)).isFalse();
    }

    @Test
    void without_spare_memory_small_writes_proceed_steadily_and_large_writes_wait() {
        long spare = -10 * MIB;
        SnapshotThrottle starved = new SnapshotThrottle(spare, 40 * MIB, 0);
        int servedAt = 0;
        for (int step = 0; step < STEPS; step++) {
            starved.advance(spare, (double) step / STEPS, step, step * STEP_NANOS);
            assertThat(starved.admits(MIB, spare)).isFalse();
            while (starved.admits(100, spare)) {
                spare -= SPAN_BYTES;
                servedAt = step;
            }
            assertThat(step - servedAt).isLessThanOrEqualTo(5);
        }
        assertThat(spare + 40 * MIB).isBetween(-SPAN_BYTES, SPAN_BYTES);
    }
}
