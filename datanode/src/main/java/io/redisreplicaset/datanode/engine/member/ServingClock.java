package io.redisreplicaset.datanode.engine.member;

import io.redisreplicaset.datanode.membership.MembershipStatus;
import io.redisreplicaset.datanode.membership.Role;
import java.util.concurrent.TimeUnit;

/// Records when this node, as master, could first acknowledge a write: the end of a failover.
final class ServingClock {
    private final boolean holdsReplies;
    private long epoch;
    private long sinceNanos;

    /// @param holdsReplies true if writes need a quorum of acks. A new master then counts as serving only once a
    ///     quorum replicates from it
    ServingClock(boolean holdsReplies) {
        this.holdsReplies = holdsReplies;
    }

    void markerAppended(long markerEpoch, long nowNanos) {
        if (!holdsReplies) {
            begin(markerEpoch, nowNanos);
        }
    }

    void markerCommitted(long markerEpoch, long nowNanos) {
        begin(markerEpoch, nowNanos);
    }

    private void begin(long markerEpoch, long nowNanos) {
        if (markerEpoch != epoch) {
            epoch = markerEpoch;
            sinceNanos = nowNanos;
        }
    }

    /// Milliseconds since this master could first acknowledge writes; -1 if it cannot yet, or is not master.
    long servingMillis(MembershipStatus status, long nowNanos) {
        return status.role() == Role.MASTER && status.epoch() == epoch
                ? TimeUnit.NANOSECONDS.toMillis(nowNanos - sinceNanos)
                : -1;
    }
}
