package io.redisreplicaset.operator.sharding;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Detects clients that would break with a second shard. A single shard runs cross-slot requests and counts them.
final class CrossSlotWatch {
    /// How long the count must stand still before a second shard may join.
    static final Duration QUIET_PERIOD = Duration.ofSeconds(60);

    private long count;
    private Instant quietAt = Instant.MIN;

    /// The age of the first count of a data node is unknown, so any but 0 is taken as a rise.
    void observe(ShardReport onlyShard, Instant now) {
        long reported = onlyShard.usage().crossSlotRequests();
        if (reported != count && reported > 0) {
            quietAt = now.plus(QUIET_PERIOD);
        }
        count = reported;
    }

    /// Returns why no second shard may join now.
    Optional<String> refusal(Instant now) {
        return now.isBefore(quietAt)
                ? Optional.of("clients send requests with keys of several slots, which would fail with a second shard;"
                        + " give those keys a common hash tag. Resharding starts " + QUIET_PERIOD.toSeconds()
                        + " s after the last such request")
                : Optional.empty();
    }
}
