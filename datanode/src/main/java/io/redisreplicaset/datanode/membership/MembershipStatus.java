package io.redisreplicaset.datanode.membership;

import java.util.List;
import java.util.Optional;

/// The membership fields of the node's status map; the component names are the map's keys. The engine adds the rest
/// (`runId`, `replid`, `linkStatus`, `empty` and so on).
///
/// @param promisedEpoch the value on disk, never one that is still being written
/// @param epoch for a master or fenced former master, the epoch of its promotion; for a replica, that of its link
/// @param committedEpoch the highest epoch whose marker this master saw committed; 0 for none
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
        Optional<Upstream> upstream,
        boolean writesOpen,
        boolean paused,
        boolean shuttingDown,
        List<PeerStatus> peers) {
    /// Whether this node rejects the epoch as implausibly far ahead.
    public boolean isTooFarAhead(long reportedEpoch) {
        return IdentifierRules.isTooFarAhead(reportedEpoch, promisedEpoch);
    }
}
