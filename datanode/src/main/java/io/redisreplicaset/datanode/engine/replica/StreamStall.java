package io.redisreplicaset.datanode.engine.replica;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

/// Measures how long a replica has been stalled: writes are waiting, but it applies none. Does no I/O.
///
/// Writes count as waiting if the replica has received them, or if its master's heartbeats report a higher offset. Only
/// recent heartbeats count. Otherwise a master that died with unsent writes would make its replicas look stalled.
final class StreamStall {
    static final String NOTHING_ARRIVES = "the upstream is ahead, but the link delivers nothing";

    private static final long NEVER = Long.MIN_VALUE;

    private final long reportLastsNanos;
    private long heldSinceNanos = NEVER;
    private String holdReason = "";
    private long firstAheadNanos = NEVER;
    private long lastAheadNanos;

    /// @param reportLastsNanos how long to trust a heartbeat reply which says that the master is ahead of this replica
    StreamStall(long reportLastsNanos) {
        this.reportLastsNanos = reportLastsNanos;
    }

    /// Resets the stall timer, when data was consumed or the link has closed.
    void clear() {
        heldSinceNanos = NEVER;
        firstAheadNanos = NEVER;
    }

    void held(String reason, long nowNanos) {
        holdReason = reason;
        if (heldSinceNanos == NEVER) {
            heldSinceNanos = nowNanos;
        }
    }

    void upstreamReported(boolean isAhead, long nowNanos) {
        if (!isAhead) {
            firstAheadNanos = NEVER;
        } else if (!isKnownAhead(nowNanos)) {
            firstAheadNanos = nowNanos;
        }
        lastAheadNanos = nowNanos;
    }

    private boolean isKnownAhead(long nowNanos) {
        return firstAheadNanos != NEVER && nowNanos - lastAheadNanos <= reportLastsNanos;
    }

    long millis(long nowNanos) {
        long heldNanos = heldSinceNanos == NEVER ? 0 : nowNanos - heldSinceNanos;
        long behindNanos = isKnownAhead(nowNanos) ? lastAheadNanos - firstAheadNanos : 0;
        return NANOSECONDS.toMillis(Math.max(heldNanos, behindNanos));
    }

    /// Why the replica is not applying the replication stream; empty if it is not stalled.
    String reason(long nowNanos) {
        if (millis(nowNanos) == 0) {
            return "";
        }
        return heldSinceNanos == NEVER ? NOTHING_ARRIVES : holdReason;
    }
}
