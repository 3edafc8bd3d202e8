package io.redisreplicaset.datanode.membership;

import java.util.Optional;

/// Tracks whether this data node is a voter in a marker that it knows to be committed.
///
/// The vote lasts through later markers that keep it, committed or not. Otherwise every change of voters would make all
/// replicas unready at once.
final class CommittedVote {
    private final String nodeId;
    private long committedEpoch;
    private boolean isHeld;

    CommittedVote(String nodeId) {
        this.nodeId = nodeId;
    }

    /// Records that the marker of `epoch` is committed, which may be known before that marker arrives.
    void onCommit(long epoch, Optional<HistoryMarker> applied) {
        committedEpoch = Math.max(committedEpoch, epoch);
        applied.ifPresent(this::onMarker);
    }

    void onMarker(HistoryMarker applied) {
        isHeld = applied.voters().contains(nodeId) && (isHeld || applied.epoch() == committedEpoch);
    }

    /// The highest epoch that a peer has reported as committed; 0 for none.
    long committedEpoch() {
        return committedEpoch;
    }

    boolean isHeld() {
        return isHeld;
    }
}
