package io.redisreplicaset.datanode.replication.master;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A full sync of 400 MB in steps of a millisecond: the transfer, a load, and then the stream.
final class CatchUpThrottleTest {
    private static final long MB = 1_000_000;
    private static final long SNAPSHOT_BYTES = 400 * MB;

    private record Outcome(long maxLagBytes, long longestWaitMillis) {}

    private static Outcome sync(
            long capacity, long offeredPerMilli, long linkPerMilli, long writeBytes, long loadMillis) {
        CatchUpThrottle throttle = new CatchUpThrottle(0);
        long onlineMillis = SNAPSHOT_BYTES / linkPerMilli + loadMillis;
        long offset = 0;
        long streamed = 0;
        long maxLag = 0;
        long wait = 0;
        long longestWait = 0;
        for (long millis = 0; millis < 3_000_000; millis++) {
            boolean isOnline = millis > onlineMillis;
            streamed = isOnline ? Math.min(offset, streamed + linkPerMilli) : 0;
            if (isOnline && offset - streamed < MB) {
                return new Outcome(maxLag, longestWait);
            }
            long sent = Math.min(SNAPSHOT_BYTES, millis * linkPerMilli) + streamed;
            long limit = throttle.update(
                    new CatchUpThrottle.Position(
                            offset, offset - streamed, capacity, sent, isOnline ? 0 : SNAPSHOT_BYTES, true),
                    millis * 1_000_000);
            wait = offset >= limit ? wait + 1 : 0;
            // As in BackPressure, a large write runs only if all of it fits.
            long largeBytes = writeBytes > MB ? writeBytes : 0;
            while (offset < Math.min(limit - largeBytes, millis * offeredPerMilli)) {
                offset += writeBytes;
            }
            maxLag = Math.max(maxLag, offset - streamed);
            longestWait = Math.max(longestWait, wait);
        }
        throw new AssertionError("the replica does not catch up");
    }

    @Test
    void no_write_waits_while_the_backlog_has_space() {
        assertThat(sync(2000 * MB, 10_000, 40_000, 300, 10_000).longestWaitMillis())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "10000, 40000, 300, 5000",
        "200000, 5000, 300, 5000",
        "8000, 40000, 8000000, 5000",
        "50000, 40000, 300, 600000"
    })
    void replica_lag_never_exceeds_the_backlog_capacity_plus_one_write(long offered, long link, long write, long load) {
        assertThat(sync(25 * MB, offered, link, write, load).maxLagBytes()).isLessThan(25 * MB + write);
    }

    @Test
    void small_writes_are_delayed_at_most_30_ms_during_a_full_sync() {
        assertThat(sync(25 * MB, 100_000, 40_000, 300, 10_000).longestWaitMillis())
                .isBetween(1L, 30L);
    }

    @Test
    void a_replica_that_reconnects_far_behind_throttles_writes_before_the_backlog_is_full() {
        CatchUpThrottle throttle = new CatchUpThrottle(0);
        throttle.update(new CatchUpThrottle.Position(0, 0, 100 * MB, 0, 0, true), 0);
        assertThat(throttle.hasCaughtUp()).isTrue();

        throttle.suspend();

        assertThat(throttle.update(new CatchUpThrottle.Position(70 * MB, 70 * MB, 100 * MB, 0, 0, true), 0))
                .isEqualTo(90 * MB);
        assertThat(throttle.hasCaughtUp()).isFalse();
    }

    @Test
    void throttling_bounds_the_lag_of_a_replica_that_is_no_faster_than_the_writers() {
        assertThat(sync(16_000 * MB, 10_000, 10_000, 300, 0).maxLagBytes()).isLessThan(SNAPSHOT_BYTES + MB);
    }

    @Test
    void writes_are_not_throttled_once_a_full_sync_has_overrun_the_backlog() {
        var overrun = new CatchUpThrottle.Position(45 * MB, 45 * MB, 40 * MB, MB, SNAPSHOT_BYTES, true);

        assertThat(new CatchUpThrottle(0).update(overrun, 0)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void writes_are_not_throttled_for_a_full_sync_whose_pause_left_them_only_a_trickle() {
        CatchUpThrottle throttle = new CatchUpThrottle(0);
        throttle.update(syncing(31 * MB), 10_000_000_000L);
        throttle.update(syncing(36 * MB), 10_500_000_000L);

        assertThat(throttle.update(syncing(37 * MB), 10_600_000_000L)).isEqualTo(Long.MAX_VALUE);
    }

    @ParameterizedTest
    @ValueSource(longs = {5 * MB, 12 * MB, 15 * MB})
    void a_script_that_overdraws_during_a_full_sync_stops_writes_for_at_most_four_seconds(long scriptBytes) {
        CatchUpThrottle throttle = new CatchUpThrottle(0);
        throttle.update(syncing(0), 0);
        throttle.update(syncing(27 * MB), 10_000_000_000L);
        long offset = 27 * MB + scriptBytes;
        assertThat(throttle.update(syncing(offset), 10_005_000_000L)).isLessThan(offset);

        throttle.update(syncing(offset), 14_005_000_000L);

        assertThat(throttle.update(syncing(offset), 14_010_000_000L)).isGreaterThan(offset);
    }

    @Test
    void a_script_that_uses_most_of_the_spare_capacity_slows_writes_so_that_the_full_sync_can_finish() {
        CatchUpThrottle throttle = new CatchUpThrottle(0);
        throttle.update(syncing(0, 75 * MB), 0);
        throttle.update(syncing(45 * MB, 75 * MB), 10_000_000_000L);

        throttle.update(syncing(65 * MB, 75 * MB), 10_005_000_000L);

        assertThat(throttle.update(syncing(65 * MB, 75 * MB), 10_010_000_000L)).isStrictlyBetween(65 * MB, 75 * MB);
    }

    @Test
    void writes_are_released_at_once_if_the_capacity_shrinks_below_the_lag_of_a_full_sync() {
        CatchUpThrottle throttle = new CatchUpThrottle(0);
        throttle.update(syncing(0), 0);
        assertThat(throttle.update(syncing(27 * MB), 10_000_000_000L)).isLessThan(28 * MB);

        assertThat(throttle.update(syncing(27 * MB, 25 * MB), 10_005_000_000L)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void writers_still_wait_for_a_full_sync_if_a_small_share_of_a_large_backlog_is_left() {
        CatchUpThrottle throttle = new CatchUpThrottle(0);
        throttle.update(new CatchUpThrottle.Position(9000 * MB, 9000 * MB, 10_000 * MB, MB, SNAPSHOT_BYTES, true), 0);
        var later = new CatchUpThrottle.Position(9700 * MB, 9700 * MB, 10_000 * MB, MB, SNAPSHOT_BYTES, true);

        assertThat(throttle.update(later, 10_000_000_000L)).isLessThan(10_000 * MB);
    }

    @Test
    void writers_that_were_idle_during_a_full_sync_cannot_overrun_the_backlog_in_one_burst() {
        CatchUpThrottle throttle = new CatchUpThrottle(0);
        throttle.update(syncing(0), 0);
        throttle.update(syncing(27 * MB), 1_000_000_000L);

        assertThat(throttle.update(syncing(27 * MB), 2_000_000_000L)).isGreaterThan(27 * MB);
        for (long seconds = 3; seconds < 10_000; seconds++) {
            assertThat(throttle.update(syncing(27 * MB), seconds * 1_000_000_000L))
                    .isLessThan(40 * MB);
        }
    }

    private static CatchUpThrottle.Position syncing(long lagBytes) {
        return syncing(lagBytes, 40 * MB);
    }

    private static CatchUpThrottle.Position syncing(long lagBytes, long capacityBytes) {
        return new CatchUpThrottle.Position(lagBytes, lagBytes, capacityBytes, MB, SNAPSHOT_BYTES, true);
    }
}
