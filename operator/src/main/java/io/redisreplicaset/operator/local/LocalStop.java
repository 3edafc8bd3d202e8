package io.redisreplicaset.operator.local;

import io.redisreplicaset.operator.node.NodeConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Shuts a local replica set down gracefully, so that no write is lost and all nodes restart with the same data.
///
/// The master stops first: it pauses writes, waits for its replicas to catch up, and saves. Then the replicas save.
///
/// A stopping master normally waits for a peer to take over. To prevent that, every node's peer list is cleared first.
/// This covers a newly promoted master that is not labelled as one yet.
final class LocalStop {
    private static final Duration GRACE = Duration.ofSeconds(12);
    private static final Duration COMMAND = Duration.ofMillis(500);

    private LocalStop() {}

    /// Stops the replica sets in parallel, and waits until all their nodes have exited.
    static void stop(List<LocalSet> sets, Consumer<String> progress) throws InterruptedException {
        sets.forEach(LocalSet::createNoMore);
        List<NodeProcess> nodes =
                sets.stream().flatMap(set -> set.processes().stream()).toList();
        progress.accept("Stopping " + nodes.size() + " nodes");
        clearPeers(sets);
        end(sets.stream().flatMap(LocalSet::masters).toList());
        end(nodes);
        progress.accept("All nodes have stopped");
    }

    private static void clearPeers(List<LocalSet> sets) throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (LocalSet set : sets) {
            set.processes().forEach(node -> threads.add(Thread.ofVirtual().start(() -> clearPeers(set, node))));
        }
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private static void clearPeers(LocalSet local, NodeProcess node) {
        try (NodeConnection connection =
                NodeConnection.open(LocalSet.HOST, node.command().port(), local.passwords(), COMMAND)) {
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
