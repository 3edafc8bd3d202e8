package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.slots.RoutingMap;
import io.redisreplicaset.datanode.slots.SlotMessage;
import io.redisreplicaset.datanode.text.Ascii;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The links that carry slot migrations to the masters of other shards. A link opens on first use, and the next use
/// replaces one that has failed.
final class MasterLinks {
    static final byte[] REPLICASET = Ascii.bytes("REPLICASET");

    private static final long MAX_UNANSWERED_BYTES = 8L * SlotExport.WINDOW_BYTES;

    private final ShardLink.Connector connector;
    private final NodeLog log;
    private final Map<RoutingMap.Node, ShardLink> links = new HashMap<>();
    private final Map<Integer, RoutingMap.Node> masters = new HashMap<>();
    private String lastWarning = "";

    MasterLinks(ShardLink.Connector connector, NodeLog log) {
        this.connector = connector;
        this.log = log;
    }

    /// Keeps the last known master of a shard for which the map has none, as the operator may just not reach it.
    void update(RoutingMap map) {
        masters.keySet().removeIf(index -> map.shard(index).isEmpty());
        map.shards().forEach(shard -> shard.master().ifPresent(master -> masters.put(shard.index(), master)));
        links.forEach((node, link) -> {
            if (!masters.containsValue(node)) {
                link.close("the shard has a new master");
            }
        });
        links.keySet().retainAll(masters.values());
    }

    /// Empty if no routing map has named the shard's master.
    Optional<ShardLink> to(int shard) {
        RoutingMap.Node master = masters.get(shard);
        if (master == null) {
            return Optional.empty();
        }
        ShardLink link = links.get(master);
        if (link == null || link.failure().isPresent()) {
            if (link != null && link.unansweredBytes() > 0) {
                warn("Reconnecting to the master of shard " + shard + ": "
                        + link.failure().orElseThrow());
            }
            link = connector.open(master.host(), master.port());
            links.put(master, link);
        }
        return Optional.of(link);
    }

    private void warn(String message) {
        if (!message.equals(lastWarning)) {
            lastWarning = message;
            log.warning(message);
        }
    }

    static void send(ShardLink link, SlotMessage message) {
        if (link.unansweredBytes() > MAX_UNANSWERED_BYTES) {
            link.close("too many messages are unanswered");
            return;
        }
        link.send(Stream.concat(Stream.of("REPLICASET", "MIGRATION"), message.words().stream())
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new));
    }

    void checkDeadlines(long nowNanos) {
        links.values().forEach(link -> link.checkDeadline(nowNanos));
    }

    void closeAll() {
        links.values().forEach(link -> link.close("this node's epoch as master has ended"));
        links.clear();
    }
}
