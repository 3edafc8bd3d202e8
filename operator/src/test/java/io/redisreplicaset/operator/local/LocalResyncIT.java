package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Counts the full syncs of a rolling restart under writes.
final class LocalResyncIT {
    private static final int NODES = 3;

    private static final String CHAIN = "topology: {type: Chain}";

    @Test
    void a_rolling_restart_causes_no_full_sync_in_a_replication_chain_or_its_standby_set(
            @TempDir Path directory, @TempDir Path standbyDirectory) throws IOException, InterruptedException {
        RunningSet set = RunningSet.start(directory, RunningSet.spec(NODES, CHAIN));
        try {
            set.awaitHealthy(NODES);
            RunningSet standby = RunningSet.start(
                    standbyDirectory, RunningSet.spec(1, "source: {host: 127.0.0.1, port: " + set.port() + "}"));
            try {
                awaitReplicated(set, standby, "before");
                List<String> before = fullSyncs(set);

                restartUnderWrites(set);

                awaitReplicated(set, standby, "after");
                assertThat(fullSyncs(set)).as("after%n%s", set).isNotEmpty().isEqualTo(before);
                assertThat(TestNodeClient.ask(standby.port(), "DBSIZE"))
                        .isEqualTo(TestNodeClient.ask(set.port(), "DBSIZE"));
            } finally {
                standby.stop();
            }
        } finally {
            set.stop();
        }
    }

    private static void restartUnderWrites(RunningSet set) throws IOException, InterruptedException {
        List<Long> pids = set.nodePids();
        Writer writer = new Writer(set.port(), "key");
        writer.pace().slowDown();
        try {
            set.save(RunningSet.spec(NODES, List.of("redisreplicaset.io/restart: once"), CHAIN));
            set.awaitPrinted("RollingUpdateCompleted");
            assertThat(set.awaitHealthy(NODES).nodePids()).doesNotContainAnyElementsOf(pids);
            assertThat(writer.accepted()).isPositive();
        } finally {
            writer.stop();
        }
    }

    private static void awaitReplicated(RunningSet set, RunningSet standby, String key) throws IOException {
        assertThat(TestNodeClient.ask(set.port(), "SET", key, "1")).isEqualTo("OK");
        await().atMost(RunningSet.TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> TestNodeClient.ask(standby.port(), "GET", key).equals("1"));
    }

    /// Reads the logs, because the counters in `INFO` end with each process.
    private static List<String> fullSyncs(RunningSet set) throws IOException {
        StringBuilder logs = new StringBuilder();
        for (int i = 0; i < NODES; i++) {
            logs.append(Files.readString(set.dataDirectory().resolve("cache-" + i + ".log")));
        }
        return logs.toString()
                .lines()
                .filter(line -> line.contains("Full resync requested"))
                .toList();
    }
}
