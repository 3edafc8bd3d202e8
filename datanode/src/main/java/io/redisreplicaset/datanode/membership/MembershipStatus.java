package io.redisreplicaset.datanode.membership;

import java.util.List;
import java.util.Optional;

/// The failover fields of this node's status reply, named as in the reply. Other fields, such as `runId`, `replid`,
/// `linkStatus` and `empty`, are added by the engine.
///
/// @param promisedEpoch the epoch of the node's last vote that has reached the disk
/// @param epoch the epoch in which this node became master; on a replica, the epoch of its replication link
/// @param committedEpoch the latest epoch in which a quorum acknowledged this node as master; 0 for none
public record MembershipStatus(
        String setId,
        String nodeId,
        String name,
        Role role,
        long promisedEpoch,
        String promisedTo,
        long epoch,
        long historyEpoch,
        long rootEpoch,
        List<String> voters,
        int writeQuorum,
        long committedEpoch,
        long committedOffset,
        long offset,
        boolean intact,
        boolean catchingUp,
        Optional<Upstream> upstream,
        boolean writesOpen,
        boolean paused,
        boolean shuttingDown,
        List<PeerStatus> peers) {
    /// Whether the given epoch is so far above this node's own that it must be bogus.
    public boolean isTooFarAhead(long reportedEpoch) {
        return IdentifierRules.isTooFarAhead(reportedEpoch, promisedEpoch);
    }
}
