package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.node.NodeConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Shuts a local replica set down gracefully, so that no write is lost and all nodes restart with the same data.
///
/// The master stops first: it pauses writes, waits for its replicas to catch up, and saves. Then the replicas save.
///
/// A stopping master normally waits for a peer to take over. To prevent that, every node's peer list is cleared first.
/// This covers a newly promoted master that is not labelled as one yet.
final class LocalStop {
    private static final Duration GRACE = Duration.ofSeconds(12);
    private static final Duration COMMAND = Duration.ofMillis(500);

    private final LocalSet local;
    private final Display display;

    LocalStop(LocalSet local, Display display) {
        this.local = local;
        this.display = display;
    }

    void stop() throws InterruptedException {
        local.createNoMore();
        List<NodeProcess> nodes = local.processes();
        display.end();
        display.printLine("Stopping " + nodes.size() + " nodes");
        clearPeers(nodes);
        end(nodes.stream().filter(this::isMaster).toList());
        end(nodes);
        display.printLine("All nodes have stopped");
    }

    private boolean isMaster(NodeProcess node) {
        return local.label(node.command().name()).equals(Optional.of(NodeRole.MASTER.word()));
    }

    private void clearPeers(List<NodeProcess> nodes) throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (NodeProcess node : nodes) {
            threads.add(Thread.ofVirtual().start(() -> clearPeers(node)));
        }
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private void clearPeers(NodeProcess node) {
        try (NodeConnection connection =
                NodeConnection.open(LocalSet.HOST, node.command().port(), local.password(), COMMAND)) {
            connection.call(COMMAND, List.of("REPLICASET", "PEERS", local.setId()));
        } catch (IOException gone) {
            // Ignore an unreachable node: if it keeps its peer list, it only waits briefly for a new master before it
            // exits.
        }
    }

    private static void end(List<NodeProcess> nodes) throws InterruptedException {
        nodes.forEach(node -> node.delete(GRACE));
        for (NodeProcess node : nodes) {
            node.awaitEnd();
        }
    }
}
