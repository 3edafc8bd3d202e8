package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.replication.replica.UpstreamLink;

/// The status that a node reports for its replication link.
///
/// @param status `up`, `sync`, `down`, or `none` if this node has no upstream
/// @param downMillis time since the link was last up; -1 if it is up or there is none
/// @param unreachableMillis like `downMillis`, but since the last interrupted full sync if that was later
/// @param failure describes replicated data that this node could not apply; see [UpstreamLink#failure]
/// @param stalledMillis see [StreamStall]; 0 for no stall
/// @param pendingBytes see [UpstreamFollower#pendingBytes]
public record LinkReport(
        String status,
        long downMillis,
        long unreachableMillis,
        String failure,
        long stalledMillis,
        String stallReason,
        int pendingBytes) {
    private static final String UP = "up";
    private static final String SYNC = "sync";
    private static final long NANOS_PER_MILLI = 1_000_000L;

    /// A link that is not stalled.
    public LinkReport(String status, long downMillis, String failure) {
        this(status, downMillis, downMillis, failure, 0, "", 0);
    }

    public static LinkReport of(UpstreamFollower follower, long nowNanos) {
        UpstreamLink link = follower.link();
        String failure = link.failure();
        if (!follower.isFollowing()) {
            return new LinkReport("none", -1, failure);
        }
        long stalledMillis = follower.stall().millis(nowNanos);
        String stallReason = follower.stall().reason(nowNanos);
        if (link.isConnected()) {
            return new LinkReport(UP, -1, -1, failure, stalledMillis, stallReason, follower.pendingBytes());
        }
        return new LinkReport(
                link.state().isSync() ? SYNC : "down",
                link.waitingNanos(nowNanos) / NANOS_PER_MILLI,
                link.unreachableNanos(nowNanos) / NANOS_PER_MILLI,
                failure,
                stalledMillis,
                stallReason,
                0);
    }

    /// The link is up or in a full sync.
    public boolean isOpen() {
        return isSynced() || isInFullSync();
    }

    public boolean isInFullSync() {
        return status.equals(SYNC);
    }

    /// The link is up and a sync or resync was completed on it.
    public boolean isSynced() {
        return status.equals(UP);
    }
}
