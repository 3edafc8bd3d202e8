package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A tree of seven real data nodes under write load. `make tree-kills` runs the long version.
final class LocalTreeIT {
    private static final int ROUNDS = Integer.getInteger("tree.rounds", 1);
    private static final int NODES = 7;

    /// Enables the AOF, so that the killed node can also resume with a partial sync.
    private static String spec(String topology) {
        return RunningSet.spec(
                NODES,
                "topology: {type: " + topology + "}",
                "persistence: {enabled: true, size: 1Gi}",
                "durability: Quorum",
                "config: {appendonly: \"yes\", repl-backlog-size: 16mb}");
    }

    @Test
    void sub_replicas_of_a_killed_replica_resync_partially_and_the_tree_is_rebuilt(@TempDir Path directory)
            throws IOException, InterruptedException {
        RunningSet set = RunningSet.start(directory, spec("Star"));
        Writer writer = new Writer(set.port(), "tree");
        try {
            set.awaitHealthy(NODES);
            set.save(spec("Tree"));
            awaitTree(set);
            String middle = fanOuts(set).keySet().stream()
                    .filter(name -> !name.equals(set.master()))
                    .findFirst()
                    .orElseThrow();
            long before = fullSyncs(set, set.master());
            for (int round = 0; round < ROUNDS; round++) {
                set.skipOutput();
                ProcessHandle.of(set.pidOf(middle)).orElseThrow().destroyForcibly();
                set.awaitPrinted("NodeRestarted");
                awaitTree(set);

                assertThat(fullSyncs(set, set.master()))
                        .as("by the master\n%s", set)
                        .isEqualTo(before);
                assertThat(fullSyncs(set, middle))
                        .as("by the middle node\n%s", set)
                        .isZero();
            }
            assertThat(writer.lost()).isEmpty();
            System.out.println(ROUNDS + " kills, " + writer.accepted() + " writes, no full sync");
        } finally {
            writer.stop();
            set.stop();
        }
    }

    private static void awaitTree(RunningSet set) {
        set.awaitHealthy(NODES);
        set.awaitThat("a tree", () -> List.copyOf(fanOuts(set).values()).equals(List.of(2L, 2L, 2L)));
    }

    private static Map<String, Long> fanOuts(RunningSet set) {
        return set.status().nodes().stream()
                .filter(node -> node.linkStatus() == LinkStatus.UP)
                .collect(Collectors.groupingBy(node -> String.valueOf(node.upstream()), Collectors.counting()));
    }

    private static long fullSyncs(RunningSet set, String node) throws IOException {
        return TestNodeClient.ask(set.nodePort(node), "INFO", "stats")
                .lines()
                .filter(line -> line.startsWith("sync_full:"))
                .mapToLong(line -> Long.parseLong(line.substring("sync_full:".length())))
                .findFirst()
                .orElseThrow();
    }
}
