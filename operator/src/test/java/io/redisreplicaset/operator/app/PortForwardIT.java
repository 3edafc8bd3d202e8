package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.ApiServer;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The plugin's port-forwards, through a real API server.
final class PortForwardIT {
    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private static final String NAMESPACE = "plugin-port-forward";
    private static final String VALUE = "0123456789".repeat(10_000);

    /// Together they exceed all socket buffers between the plugin and the data node.
    private static final int VALUES = 600;

    @Test
    void an_upload_that_is_faster_than_its_receiver_arrives_whole(@TempDir Path disks) throws Exception {
        try (OperatedNamespace here = OperatedNamespace.open(SERVER.client(), NAMESPACE, disks)) {
            OperatedSet cache = here.set();
            cache.create("""
                    {replicas: 1, terminationGracePeriodSeconds: 3,
                     failover: {detectionTimeoutMillis: 30000, isolationTimeoutMillis: 200}}
                    """);
            cache.awaitRunning();
            ProcessBuilder cli = Kubectl.of(SERVER.client().getConfiguration(), NAMESPACE, disks)
                    .launcher("cli", "cache", "--", "--pipe")
                    .redirectInput(stallThenWrite(disks.resolve("commands")).toFile());
            cli.environment().put("KUBERNETES_WEBSOCKET_PING_INTERVAL", "500");

            try (var _ = new FakePortForwarder(SERVER.client(), NAMESPACE)) {
                assertThat(Kubectl.finish(cli).printed()).contains("errors: 0, replies: " + (VALUES + 1));
            }

            assertThat(here.call(cache.master(), "DBSIZE")).isEqualTo(String.valueOf(VALUES));
            assertThat(here.call(cache.master(), "GET", "key" + VALUES)).isEqualTo(VALUE);
        }
    }

    private static Path stallThenWrite(Path file) throws IOException {
        try (Writer out = Files.newBufferedWriter(file)) {
            write(out, "DEBUG", "SLEEP", "3");
            for (int i = 1; i <= VALUES; i++) {
                write(out, "SET", "key" + i, VALUE);
            }
        }
        return file;
    }

    private static void write(Writer out, String... words) throws IOException {
        out.write("*" + words.length + "\r\n");
        for (String word : words) {
            out.write("$" + word.length() + "\r\n" + word + "\r\n");
        }
    }
}
