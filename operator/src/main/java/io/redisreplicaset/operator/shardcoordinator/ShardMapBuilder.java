package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.desired.ExternalAddress;
import io.redisreplicaset.operator.sharding.ShardMap;
import io.redisreplicaset.operator.sharding.SlotLayout;
import io.redisreplicaset.operator.text.Digests;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Builds the routing map. It remembers each shard's last entry, because a shard keeps its slots in the map even
/// while its Service or replica set is missing.
final class ShardMapBuilder {
    /// The length of a Redis Cluster node id, which has 40 hex digits.
    private static final int ID_HEX_DIGITS = 40;

    /// A routing map, encoded once for all data nodes.
    record Encoded(String id, String text) {
        /// Omits the text, which contains passwords.
        @Override
        public String toString() {
            return id;
        }
    }

    private final Map<Integer, ShardMap.Shard> entries = new TreeMap<>();
    private final OlderMembers olderMembers = new OlderMembers();

    /// Returns empty until the slots are assigned, and the password and the addresses of all owners are known.
    Optional<Encoded> build(ShardedSetSnapshot set, List<String> passwords) {
        SlotLayout layout = set.layout();
        Set<Integer> listed = new HashSet<>(layout.shards());
        listed.addAll(set.view().state().members());
        // A draining shard stays in the map, or its subscribers would silently miss messages.
        set.shards().stream().filter(set::isDraining).forEach(shard -> listed.add(shard.index()));
        for (RuntimeShard shard : set.shards()) {
            shard.announced().ifPresent(address -> entries.put(shard.index(), entry(set, shard, address)));
        }
        entries.keySet().retainAll(listed);
        if (!layout.isAssigned() || passwords.isEmpty() || !entries.keySet().containsAll(layout.shards())) {
            return Optional.empty();
        }
        ShardMap map = new ShardMap(passwords, List.copyOf(entries.values()), layout, olderMembers.of(set.shards()));
        return Optional.of(new Encoded(map.id(), map.text()));
    }

    private static ShardMap.Shard entry(ShardedSetSnapshot set, RuntimeShard shard, Address announced) {
        Optional<ShardMap.Node> master = shard.master()
                .map(ShardMapBuilder::node)
                .or(() -> shard.monitor().flatMap(monitor -> silentMaster(monitor.view())));
        List<ShardMap.Node> replicas = shard.liveNodes()
                .filter(ShardMapBuilder::servesReads)
                .map(ShardMapBuilder::node)
                .toList();
        List<ShardMap.Node> otherVoters = shard.monitor().stream()
                .flatMap(monitor -> voters(monitor.view()))
                .filter(voter -> !master.equals(Optional.of(voter)) && !replicas.contains(voter))
                .toList();
        return new ShardMap.Shard(
                shard.index(),
                id(shard),
                announced.host(),
                announced.port(),
                shard.hostname(),
                shard.masterEpoch(),
                master,
                replicas,
                otherVoters,
                ExternalAddress.ofShard(set.resource(), shard.index())
                        .map(address -> new ShardMap.External(address.host(), address.port())));
    }

    /// The voters that have a pod address, whether or not the operator reaches them.
    private static Stream<ShardMap.Node> voters(ClusterView view) {
        return view.record().voters().stream()
                .distinct()
                .flatMap(voter -> view
                        .observed()
                        .node(voter.name())
                        .flatMap(ObservedNode::address)
                        .map(address -> new ShardMap.Node(voter.nodeId(), address.host(), address.port()))
                        .stream());
    }

    /// The recorded master, while its pod is ready. Other shards may reach it although the operator does not.
    private static Optional<ShardMap.Node> silentMaster(ClusterView view) {
        return view.record()
                .master()
                .map(MasterRecord::node)
                .flatMap(master -> view.observed()
                        .node(master.name())
                        .filter(ObservedNode::isReady)
                        .flatMap(ObservedNode::address)
                        .map(address -> new ShardMap.Node(master.nodeId(), address.host(), address.port())));
    }

    /// A replica is listed while it is ready, as in the replicas' Service, so a brief reconnect changes nothing.
    private static boolean servesReads(RuntimeShard.LiveNode node) {
        return node.status().role() == NodeRole.REPLICA
                && node.observed().label().equals(Optional.of(NodeRole.REPLICA))
                && !node.observed().deleting()
                && node.observed().isReady()
                && hasData(node.status());
    }

    /// A pod stays ready for a few probes after its data node has restarted or begun a full sync.
    private static boolean hasData(NodeStatus status) {
        return status.historyEpoch() > 0 && status.intact() && status.link().status() != LinkStatus.SYNC;
    }

    private static ShardMap.Node node(RuntimeShard.LiveNode node) {
        return new ShardMap.Node(
                node.status().nodeId(), node.address().host(), node.address().port());
    }

    /// Derives the id from the name, so that it survives the re-creation of any resource.
    private static String id(RuntimeShard shard) {
        String name = Objects.toString(shard.resource().getMetadata().getNamespace(), "") + "/" + shard.name();
        return Digests.sha256(name).substring(0, ID_HEX_DIGITS);
    }
}
