package io.redisreplicaset.operator.archive;

import java.time.Duration;

/// Decides when a stream needs a new base. The log since the last one is what a restore must download, store and
/// replay, so its size counts as well as its age.
public final class BasePolicy {
    static final Duration MAX_AGE = Duration.ofDays(1);

    /// Keeps a small set with many writes from taking one snapshot after another.
    static final Duration MIN_AGE = Duration.ofMinutes(1);

    static final long MIN_LOG_BYTES = 256L << 20;

    /// Bases thus take at most 1/3 of the archive, before compression.
    private static final int LOG_FACTOR = 2;

    /// A base may be saved before the segments up to it are. One that is further ahead of them has a false time.
    private static final Duration MAX_LEAD = Duration.ofHours(1);

    private BasePolicy() {}

    public static boolean isDue(Timeline timeline) {
        return timeline.lastSegment()
                .map(last -> timeline.to(last.end())
                        .map(replay -> isLong(replay, timeline))
                        .orElse(true))
                .orElse(false);
    }

    private static boolean isLong(Replay replay, Timeline timeline) {
        long ageMillis = timeline.latestMillis().orElse(replay.base().millis())
                - replay.base().millis();
        long maxBytes = Math.max(MIN_LOG_BYTES, LOG_FACTOR * replay.base().bytes());
        return ageMillis >= MAX_AGE.toMillis()
                || ageMillis < -MAX_LEAD.toMillis()
                || (ageMillis >= MIN_AGE.toMillis() && replay.logBytes() > maxBytes);
    }
}
