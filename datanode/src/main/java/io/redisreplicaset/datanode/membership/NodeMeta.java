package io.redisreplicaset.datanode.membership;

import java.util.Optional;

/// A data node's identity and election state, stored in `node.meta` in the data directory. Updates are atomic even in a
/// crash: see [NodeMetaSlots].
///
/// @param nodeId identifies the disk; generated when the disk is first used
/// @param promisedEpoch the node refuses any role in an epoch below this one; 0 initially
/// @param promisedTo the operator process that got the node's vote in that epoch and may promote it; empty if the node
///     only learned the epoch from a master
/// @param cleanShutdown present only between a clean shutdown and the next start
/// @param upstream the node to replicate from, so that a restarted replica can reconnect without the operator
public record NodeMeta(
        String setId,
        String nodeId,
        long promisedEpoch,
        String promisedTo,
        Optional<CleanShutdown> cleanShutdown,
        Optional<Upstream> upstream) {
    public NodeMeta {
        IdentifierRules.requireSetId(setId);
        IdentifierRules.requireNodeId(nodeId);
        if (promisedEpoch < 0) {
            throw new IllegalArgumentException("promisedEpoch: expected 0 or more, got " + promisedEpoch);
        }
        if (!promisedTo.isEmpty()) {
            IdentifierRules.requireWord("coordinator", promisedTo, IdentifierRules.MAX_COORDINATOR_LENGTH);
        }
    }

    /// The initial state for a new disk.
    public static NodeMeta ofNewDisk(String setId, String nodeId) {
        return new NodeMeta(setId, nodeId, 0, "", Optional.empty(), Optional.empty());
    }

    NodeMeta promising(long epoch, String coordinator) {
        return new NodeMeta(setId, nodeId, epoch, coordinator, cleanShutdown, upstream);
    }

    /// Returns a copy that records a master's epoch, if it is higher than the stored one. After a crash, the node
    /// then knows that it must catch up with that epoch to recover the writes that it acknowledged.
    NodeMeta havingSeen(long epoch) {
        return epoch > promisedEpoch ? promising(epoch, "") : this;
    }

    NodeMeta following(Upstream newUpstream) {
        return new NodeMeta(setId, nodeId, promisedEpoch, promisedTo, cleanShutdown, Optional.of(newUpstream));
    }

    NodeMeta stoppedAt(CleanShutdown record) {
        return new NodeMeta(setId, nodeId, promisedEpoch, promisedTo, Optional.of(record), upstream);
    }

    NodeMeta running() {
        return new NodeMeta(setId, nodeId, promisedEpoch, promisedTo, Optional.empty(), upstream);
    }
}
