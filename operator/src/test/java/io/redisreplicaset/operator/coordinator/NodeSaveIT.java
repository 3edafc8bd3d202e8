package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the save before a volume snapshot against a real data node.
final class NodeSaveIT {
    @Test
    void a_cancelled_bgsave_is_repeated_instead_of_counting_as_saved(@TempDir Path directory) throws Exception {
        RealNode node = RealNode.start(
                directory,
                FreePorts.findConsecutive(1),
                "set",
                "cache-0",
                "--rdb-key-save-delay",
                "2000000",
                "--save",
                "");
        int port = node.port();
        try (NodeConnection open = TestNodeClient.open(node.awaitAnswer().port(), RealNode.SET_PASSWORD)) {
            String nodeId = TestNodeClient.ask(open, "REPLICASET", "STATUS").replaceAll("(?s).*nodeId (\\S+).*", "$1");
            TestNodeClient.ask(open, "REPLICASET", "FENCE", "set", "1", "me");
            TestNodeClient.ask(open, "REPLICASET", "PROMOTE", "set", "1", "me", "1", nodeId);
            assertThat(TestNodeClient.ask(port, "MSET", "a", "1", "b", "2")).isEqualTo("OK");
            FutureTask<Boolean> hasDump = new FutureTask<>(() -> {
                new NodeSave(open, InstantSource.system()).run();
                return directory.resolve("dump.rdb").toFile().exists();
            });
            Thread.startVirtualThread(hasDump);

            await().until(() -> TestNodeClient.ask(port, "BGSAVE", "CANCEL").equals("Background saving cancelled"));

            assertThat(hasDump.get())
                    .as("the RDB exists when the save is reported")
                    .isTrue();
        } finally {
            node.kill();
        }
    }
}
