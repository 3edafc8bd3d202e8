package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.slots.ElectedMaster;
import io.redisreplicaset.datanode.slots.RoutingMap;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Sends `REPLICASET ELECTED` for a master that the routing map does not name. It repeats it, because it expires.
///
/// It shares no link with migrations: an older release replies with an error, which closes the link.
final class ElectionAnnouncer {
    private static final long PERIOD_NANOS = 1_000_000_000;

    private final ShardLink.Connector connector;
    private final Map<RoutingMap.Node, ShardLink> links = new HashMap<>();
    private long nextNanos = Long.MIN_VALUE;

    ElectionAnnouncer(ShardLink.Connector connector) {
        this.connector = connector;
    }

    /// Does nothing if the last announcement is less than a period old. A link carries one request at a time.
    void announce(ElectedMaster master, List<RoutingMap.Node> recipients, long nowNanos) {
        if (nowNanos < nextNanos) {
            return;
        }
        nextNanos = nowNanos + PERIOD_NANOS;
        links.values().forEach(link -> link.checkDeadline(nowNanos));
        keepLinksTo(recipients);
        byte[][] request = Stream.concat(Stream.of("REPLICASET", "ELECTED"), master.words().stream())
                .map(Ascii::bytes)
                .toArray(byte[][]::new);
        for (RoutingMap.Node recipient : recipients) {
            ShardLink link = links.computeIfAbsent(recipient, node -> connector.open(node.host(), node.port()));
            if (link.unansweredBytes() == 0) {
                link.send(request);
            }
        }
    }

    void stop() {
        keepLinksTo(List.of());
    }

    private void keepLinksTo(List<RoutingMap.Node> recipients) {
        links.forEach((node, link) -> {
            if (!recipients.contains(node)) {
                link.close("the announcement has ended");
            }
        });
        links.values().removeIf(link -> link.failure().isPresent());
    }
}
