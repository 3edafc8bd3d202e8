package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.UnixSignal;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A clean stop of all data nodes of an `Async` set, in the worst order: the replicas stop first and return first.
final class LocalCleanStopIT {
    private static final String SPEC = """
        apiVersion: redisreplicaset.io/v1alpha1
        kind: RedisReplicaSet
        metadata: {name: cache}
        spec:
          replicas: 3
          config: {shutdown-timeout: "1"}
          persistence: {enabled: true, size: 1Gi}
          failover: {detectionTimeoutMillis: 5000, isolation: KeepWriting}
        """;

    @Test
    void a_write_that_only_the_master_saved_survives_a_clean_restart_of_all_nodes(@TempDir Path directory)
            throws Exception {
        RunningSet set = RunningSet.start(directory, SPEC);
        try {
            String master = set.awaitHealthy(3).master();
            assertThat(TestNodeClient.ask(set.port(), "SET", "key", "early")).isEqualTo("OK");

            try (ServerSocket _ = stopAllAroundALastWrite(set, master)) {
                set.awaitThat(
                        "an election among the replicas, or its delay",
                        () -> !set.master().equals(master) || set.hasPrinted("the last master may have saved writes"));
            }

            set.awaitHealthy(3);
            assertThat(TestNodeClient.ask(set.port(), "GET", "key"))
                    .as("after%n%s", set)
                    .isEqualTo("last");
            assertThat(set.status().lastDataLoss()).isNull();
        } finally {
            set.stop();
        }
    }

    /// Freezes `rrs local` meanwhile, so that it restarts no data node before all have stopped.
    ///
    /// @return the master's port; the master cannot start until it is closed
    private static ServerSocket stopAllAroundALastWrite(RunningSet set, String master) throws IOException {
        UnixSignal.STOP.to(set.pid());
        try {
            for (String node : List.of("cache-0", "cache-1", "cache-2")) {
                if (!node.equals(master)) {
                    stopAndTakePort(set.nodePort(node)).close();
                }
            }
            assertThat(TestNodeClient.ask(set.nodePort(master), "SET", "key", "last"))
                    .isEqualTo("OK");
            return stopAndTakePort(set.nodePort(master));
        } finally {
            UnixSignal.CONT.to(set.pid());
        }
    }

    private static ServerSocket stopAndTakePort(int port) throws IOException {
        ProcessHandle.of(TestNodeClient.pid(port)).orElseThrow().destroy();
        return await().atMost(RunningSet.TIMEOUT)
                .ignoreException(BindException.class)
                .until(() -> new ServerSocket(port, 0, InetAddress.getLoopbackAddress()), ServerSocket::isBound);
    }
}
