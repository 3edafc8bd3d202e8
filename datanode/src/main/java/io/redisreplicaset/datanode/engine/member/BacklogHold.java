package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.replication.BacklogReport;
import java.time.Duration;

/// Keeps throttling and a backlog error in the status for a while. Both can come and go every few seconds, and each
/// change costs the operator a status write and an Event.
final class BacklogHold {
    static final long HOLD_NANOS = Duration.ofMinutes(1).toNanos();

    private final Held diskError = new Held();
    private final Held throttledBy = new Held();

    BacklogReport apply(BacklogReport now, long nowNanos) {
        return new BacklogReport(
                now.reachSeconds(),
                now.diskBytes(),
                now.diskLimitBytes(),
                diskError.update(now.diskError(), nowNanos),
                throttledBy.update(now.throttledBy(), nowNanos),
                now.throttledMillis());
    }

    /// A text that is replaced only once it has not been seen for [#HOLD_NANOS].
    private static final class Held {
        private String text = "";
        private long seenNanos;

        String update(String current, long nowNanos) {
            if (text.isEmpty() || text.equals(current) || nowNanos - seenNanos >= HOLD_NANOS) {
                text = current;
                seenNanos = nowNanos;
            }
            return text;
        }
    }
}
