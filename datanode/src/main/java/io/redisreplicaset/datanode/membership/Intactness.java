package io.redisreplicaset.datanode.membership;

/// Tracks whether this node is *intact*: it can prove that it still holds every possibly committed write that it
/// acknowledged. Only the votes of intact nodes count in elections.
///
/// A crash may lose recent writes. Those belong to the epoch saved on disk, or to an earlier one. So the node is intact
/// again in either of these cases:
///
/// - It has replicated up to the start of a *later* epoch. Elections ensure that all committed writes come before that
///   point.
/// - It has reached an offset that the master reported *after* this process started, in the saved epoch or a later one.
///   A master holds everything that its replicas have acknowledged.
///
/// Discarding the data while running counts as a restart.
///
/// Completing a sync is not enough, because the node may have synced from a replica that lacks some of those writes.
final class Intactness {
    private final long promisedEpochAtBoot;
    private final long sinceNanos;
    private boolean isIntact;
    private long masterEpoch;
    private long masterOffset;

    /// @param sinceNanos when this node lost its data; master offsets from earlier heartbeats are outdated and ignored
    Intactness(boolean isIntactAtBoot, long promisedEpochAtBoot, long sinceNanos) {
        this.isIntact = isIntactAtBoot;
        this.sinceNanos = sinceNanos;
        this.promisedEpochAtBoot = promisedEpochAtBoot;
    }

    boolean isIntact() {
        return isIntact;
    }

    /// Called when this node becomes master. Winning the election proves that it holds all committed writes.
    void promoted() {
        isIntact = true;
    }

    /// Records the master's replication offset from a heartbeat reply. A node that may have lost writes has
    /// recovered them once it reaches this offset.
    void onMasterOffset(long epoch, long offset, long askedAtNanos) {
        boolean isNewer = epoch >= promisedEpochAtBoot && epoch > masterEpoch;
        if (!isIntact && isNewer && askedAtNanos >= sinceNanos) {
            masterEpoch = epoch;
            masterOffset = offset;
        }
    }

    /// Checks whether the node, now at this epoch and offset, has recovered all acknowledged writes that it may
    /// have lost. Returns true only once, at the moment of recovery.
    boolean reached(long historyEpoch, long offset) {
        if (isIntact || historyEpoch == 0) {
            return false;
        }
        boolean isInLaterEpoch = historyEpoch > promisedEpochAtBoot;
        boolean reachedMasterOffset = masterEpoch > 0 && historyEpoch == masterEpoch && offset >= masterOffset;
        isIntact = isInLaterEpoch || reachedMasterOffset;
        return isIntact;
    }
}
