package io.redisreplicaset.datanode.membership;

import java.util.Optional;

/// A data node's durable membership state, stored in `node.meta` in the data directory.
///
/// [NodeMetaSlots] defines the layout, with which a crash leaves either the old or the new version.
///
/// @param nodeId generated when the disk was new; it identifies the disk
/// @param promisedEpoch no lower epoch is ever served again; 0 if nothing was promised
/// @param promisedTo the coordinator that may promote this node in that epoch; empty if the epoch was learned from a
///     master and not from a `FENCE`
/// @param cleanShutdown present only between a clean shutdown and the next start
/// @param upstream the last `FOLLOW`, so that a restarted replica can reconnect without the coordinator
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

    /// Raises the promised epoch to one learned from a master. The node may ack writes in that epoch, so after a
    /// crash, catching up with an older epoch must not count as having recovered them.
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
