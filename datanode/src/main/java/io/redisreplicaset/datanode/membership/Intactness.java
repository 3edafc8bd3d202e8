package io.redisreplicaset.datanode.membership;

/// Tracks whether this node is intact: able to prove that it holds every write that it acked and that may be committed.
///
/// A node that lost recent writes in a crash is not intact, and its promise does not count in elections. Its acks were
/// for epochs up to its promised epoch, which is on disk. So either of these makes it intact again:
///
/// - it has applied the marker of a *later* epoch: the election ensures that all committed writes precede that marker;
/// - in an epoch not below that promise, it has reached an offset that the epoch's master reported *after* this process
///   started: a master is never behind an ack.
///
/// A node that discards its data while running is treated as if it had restarted then.
///
/// A completed sync is not enough: in a chain, or while changing from a star to a chain, the upstream may hold less
/// than this node had acked to another node.
final class Intactness {
    private final long promisedEpochAtBoot;
    private final long sinceNanos;
    private boolean isIntact;
    private long masterEpoch;
    private long masterOffset;

    /// @param sinceNanos replies to heartbeats sent before this time are ignored
    Intactness(boolean isIntactAtBoot, long promisedEpochAtBoot, long sinceNanos) {
        this.isIntact = isIntactAtBoot;
        this.sinceNanos = sinceNanos;
        this.promisedEpochAtBoot = promisedEpochAtBoot;
    }

    boolean isIntact() {
        return isIntact;
    }

    /// Marks a promoted node intact: its election proved that it holds all committed writes.
    void promoted() {
        isIntact = true;
    }

    /// Records the offset that the master of `epoch` reported in reply to a heartbeat sent at `askedAtNanos`.
    void onMasterOffset(long epoch, long offset, long askedAtNanos) {
        boolean isNewer = epoch >= promisedEpochAtBoot && epoch > masterEpoch;
        if (!isIntact && isNewer && askedAtNanos >= sinceNanos) {
            masterEpoch = epoch;
            masterOffset = offset;
        }
    }

    /// Records the node's replication position. Returns true if this is the first position to prove that the node
    /// again holds every write that it acknowledged.
    boolean reached(long historyEpoch, long offset) {
        if (isIntact || historyEpoch == 0) {
            return false;
        }
        boolean isInLaterEpoch = historyEpoch > promisedEpochAtBoot;
        boolean isWhereTheMasterWas = masterEpoch > 0 && historyEpoch == masterEpoch && offset >= masterOffset;
        isIntact = isInLaterEpoch || isWhereTheMasterWas;
        return isIntact;
    }
}
