package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `REPLICASET PROFILE` against a real data node.
final class NodeProfileIT {
    @Test
    void a_config_profile_is_applied_atomically_and_validated_as_at_startup(@TempDir Path directory)
            throws IOException {
        RealNode node = RealNode.start(
                directory, FreePorts.findConsecutive(1), "set", "cache-0", "--replicaset-durability", "quorum-fsync");
        try (NodeConnection open = TestNodeClient.open(node.awaitAnswer().port(), RealNode.SET_PASSWORD)) {
            String[] get = {"CONFIG", "GET", "hz", "proto-max-bulk-len", "client-output-buffer-limit", "appendfsync"};
            String atFirst = TestNodeClient.ask(node.port(), get);

            assertThat(send(open, "KEEP", 5, "config hz 20\nuser u +nonsense")).startsWith("-BADPROFILE user u: ");
            assertThat(send(open, "KEEP", 5, "config maxmemory 1kb\nuser u +get"))
                    .contains("less than maxmemory");
            assertThat(TestNodeClient.ask(node.port(), get)).isEqualTo(atFirst);
            assertThat(TestNodeClient.ask(node.port(), "ACL", "USERS")).isEqualTo("default");

            assertThat(send(open, "TRY", 6, """
                    config hz 20
                    config proto-max-bulk-len 2mb
                    config client-output-buffer-limit pubsub 3 2 1
                    config appendfsync no""")).isEqualTo("0");
            assertThat(TestNodeClient.ask(node.port(), get))
                    .contains("hz 20", "2097152", "pubsub 3 2 1", "appendfsync always");
            assertThat(send(open, "KEEP", 5, "")).isEqualTo("5");
            assertThat(TestNodeClient.ask(node.port(), get)).isEqualTo(atFirst);

            assertThat(send(open, "KEEP", 4, "config hz 20")).startsWith("-STALEPROFILE");
            assertThat(TestNodeClient.ask(node.port(), "REPLICASET", "PROFILE")).startsWith("-NOPERM");
        } finally {
            node.kill();
        }
    }

    private static String send(NodeConnection open, String verb, long serial, String lines) throws IOException {
        return TestNodeClient.ask(
                open, "REPLICASET", "PROFILE", verb, open.seal("serial " + serial + "\n" + lines + "\nend\n"));
    }
}
