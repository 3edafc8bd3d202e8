package io.redisreplicaset.operator.archive;

import java.time.Duration;

/// Spaces out the files that only prove that nothing was written. A time soon after a write is soon restorable, and a
/// set that stays idle costs four files an hour.
///
/// @param interval the time between two files while there are writes
public record IdlePace(Duration interval) {
    /// The longest time between two segments.
    public static final Duration MAX_PERIOD = Duration.ofMinutes(16);

    /// A proof is due after at most 1/4 of the time since the last write.
    private static final int IDLE_TIME_PER_PERIOD = 4;

    /// Lets a period be twice the previous segment despite jitter. Beyond three times, [Run] would see a leap.
    private static final double MAX_GROWTH = 2.5;

    /// A segment of this length is never a leap.
    private static final Duration SAFE_LENGTH = Duration.ofSeconds(25);

    /// Whether a segment has lasted an interval. After a short one it ends sooner, so that it is no leap either.
    ///
    /// @param previousMillis the length of the segment before it
    public boolean hasLasted(long millis, long previousMillis) {
        return millis >= Math.min(interval.toMillis(), SAFE_LENGTH.toMillis() + grown(previousMillis));
    }

    /// Whether a segment without writes should end. The periods are halves of each other and begin at their multiples,
    /// so that the idle shards of a set end their segments together, and one cut follows all of them.
    ///
    /// @param beganMillis when the segment began, on the monotonic clock of `nowMillis`
    /// @param idleMillis the time without writes before it
    /// @param previousMillis the length of the segment before it
    public boolean endsSegment(long beganMillis, long nowMillis, long idleMillis, long previousMillis) {
        long limit = Math.min(idleMillis / IDLE_TIME_PER_PERIOD, grown(previousMillis));
        long period = MAX_PERIOD.toMillis();
        while (period > Math.max(1, limit)) {
            period /= 2;
        }
        return hasLasted(nowMillis - beganMillis, previousMillis)
                && Math.floorDiv(nowMillis, period) > Math.floorDiv(beganMillis, period);
    }

    private static long grown(long millis) {
        return (long) (MAX_GROWTH * millis);
    }

    /// Whether a cut without new writes should be stored. Once the periods are long, only the shards' segments make
    /// one due.
    ///
    /// @param waitedMillis the time since the last stored cut
    /// @param idleMillis the time without writes before that cut
    public boolean storesCut(long waitedMillis, long idleMillis) {
        long period = idleMillis / IDLE_TIME_PER_PERIOD;
        return period < MAX_PERIOD.toMillis() && waitedMillis >= period;
    }
}
