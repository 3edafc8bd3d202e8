package io.redisreplicaset.operator.resource;

import io.redisreplicaset.operator.api.BacklogStatus;
import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.FullSyncStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Builds `lastFullSync` and `backlog` of one entry in `status.nodes`. Pure.
final class NodeReplication {
    /// The reach is rounded down to one of these, because every change is a status write.
    private static final List<Integer> REACH_STEPS_SECONDS = List.of(3600, 600, 60);

    /// A higher step is shown only at this multiple of it, so that a reach near a step does not alternate.
    private static final int RAISE_FACTOR = 2;

    private NodeReplication() {}

    /// Returns the newest full sync that any upstream reports for the node's disk. The stored one counts too, because
    /// an upstream forgets its syncs when it restarts. After a change of disk, the next sync replaces it.
    static Optional<FullSyncStatus> lastFullSync(
            ClusterView view, Optional<NodeStatus> node, Optional<DataNodeStatus> stored) {
        Stream<FullSyncStatus> reported = view.observed().nodes().stream()
                .flatMap(upstream -> node.stream().flatMap(known -> served(upstream, known.nodeId())));
        Optional<FullSyncStatus> kept = stored.map(DataNodeStatus::lastFullSync);
        return Stream.concat(reported, kept.stream()).max(Comparator.comparing(FullSyncStatus::at));
    }

    private static Stream<FullSyncStatus> served(ObservedNode upstream, String nodeId) {
        return upstream.status().known().stream()
                .flatMap(status -> status.replication().fullSyncs().stream())
                .filter(sync -> sync.replica().equals(nodeId))
                .map(sync -> new FullSyncStatus(upstream.name(), sync.reason(), sync.attempts(), sync.at()));
    }

    static Optional<BacklogStatus> backlog(NodeStatus node, Optional<DataNodeStatus> stored) {
        int shown = stored.map(DataNodeStatus::backlog)
                .map(BacklogStatus::reachSeconds)
                .orElse(0);
        return node.replication()
                .backlog()
                .filter(backlog -> node.role() == NodeRole.MASTER
                        || !backlog.diskError().isEmpty()
                        || !backlog.throttledBy().isEmpty())
                .map(backlog -> new BacklogStatus(
                        roundReach(backlog.reachSeconds(), shown), backlog.diskError(), backlog.throttledBy()));
    }

    private static int roundReach(long seconds, int shown) {
        return REACH_STEPS_SECONDS.stream()
                .filter(step -> seconds >= (step > shown ? step * RAISE_FACTOR : step))
                .findFirst()
                .orElse(0);
    }
}
