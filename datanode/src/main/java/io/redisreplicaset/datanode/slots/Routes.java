package io.redisreplicaset.datanode.slots;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The operator's [RoutingMap], corrected by the announced masters that it does not name yet.
///
/// For each shard the highest epoch wins, so announcements may be lost, repeated or reordered. One only chooses among
/// the addresses that the operator has listed for that shard, and never changes a slot's owner.
public final class Routes {
    /// An announcement that is not repeated ends, because another pod may get the master's address.
    static final long TTL_NANOS = 10_000_000_000L;

    private record Announcement(ElectedMaster master, long receivedNanos) {}

    private final Map<Integer, Announcement> elected = new HashMap<>();
    private Optional<RoutingMap> pushed = Optional.empty();

    public void push(RoutingMap map) {
        pushed = Optional.of(map);
        elected.values().removeIf(known -> correction(known.master).isEmpty());
    }

    /// @return whether [#current] has changed
    public boolean learn(ElectedMaster master, long nowNanos) {
        Announcement known = elected.get(master.shard());
        if ((known != null && known.master.epoch() > master.epoch())
                || correction(master).isEmpty()) {
            return false;
        }
        elected.put(master.shard(), new Announcement(master, nowNanos));
        return known == null || !known.master.equals(master);
    }

    /// @return whether [#current] has changed
    public boolean expire(long nowNanos) {
        return elected.values().removeIf(known -> nowNanos - known.receivedNanos >= TTL_NANOS);
    }

    /// The master that the operator's map names, to which the shard's Service leads.
    public Optional<RoutingMap.Node> pushedMaster(int shard) {
        return pushed.flatMap(map -> map.shard(shard)).flatMap(RoutingMap.Shard::master);
    }

    /// The map for clients and links.
    public Optional<RoutingMap> current() {
        return pushed.map(map -> new RoutingMap(
                map.id(),
                map.passwords(),
                map.shards().stream().map(this::corrected).toList(),
                map.owners(),
                map.olderMembers()));
    }

    /// The data nodes to which `master` must announce itself: all others, until the operator's map has its epoch.
    public List<RoutingMap.Node> recipientsOf(ElectedMaster master) {
        return pushed.filter(_ -> correction(master).isPresent()).stream()
                .flatMap(map -> map.shards().stream())
                .flatMap(RoutingMap.Shard::nodes)
                .filter(node -> !node.nodeId().equals(master.nodeId()))
                .toList();
    }

    private RoutingMap.Shard corrected(RoutingMap.Shard shard) {
        return Optional.ofNullable(elected.get(shard.index()))
                .flatMap(known -> correction(known.master))
                .orElse(shard);
    }

    private Optional<RoutingMap.Shard> correction(ElectedMaster master) {
        return pushed.flatMap(map -> map.shard(master.shard()))
                .filter(shard -> shard.epoch() < master.epoch())
                .flatMap(shard -> shard.nodes()
                        .filter(node -> node.nodeId().equals(master.nodeId()))
                        .findFirst()
                        .map(winner -> shard.ledBy(winner, master.epoch(), master.keepsService())));
    }
}
