package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.ApiServer;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The plugin's port-forwards, through a real API server.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class PortForwardIT {
    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private static final String NAMESPACE = "plugin-port-forward";
    private static final String VALUE = "0123456789".repeat(10_000);

    /// Together they exceed all socket buffers between the plugin and the data node.
    private static final int VALUES = 600;

    /// A client that closes one connection, and succeeds once the data node has closed it too.
    private static final String RECONNECTING_CLIENT = """
            #!/bin/sh
            redis-cli "$@" -e CLIENT SETNAME first || exit
            for _ in $(seq 100); do
              clients=$(redis-cli "$@" -e CLIENT LIST) || exit
              case $clients in *name=first*) sleep 0.1 ;; *) exit 0 ;; esac
            done
            exit 1
            """;

    private Path directory;
    private OperatedNamespace here;
    private OperatedSet cache;
    private FakePortForwarder kubelet;
    private Kubectl kubectl;

    @BeforeAll
    void startSet(@TempDir Path disks) throws IOException {
        directory = disks;
        here = OperatedNamespace.open(SERVER.client(), NAMESPACE, disks);
        cache = here.set();
        cache.create("""
                {replicas: 1, terminationGracePeriodSeconds: 3,
                 failover: {detectionTimeoutMillis: 30000, isolationTimeoutMillis: 200}}
                """);
        cache.awaitRunning();
        kubelet = new FakePortForwarder(SERVER.client(), NAMESPACE);
        kubectl = Kubectl.of(SERVER.client().getConfiguration(), NAMESPACE, disks);
    }

    @AfterAll
    void stopSet() throws IOException {
        kubelet.close();
        here.close();
    }

    @Test
    void an_upload_that_is_faster_than_its_receiver_arrives_whole() throws Exception {
        ProcessBuilder cli = kubectl.launcher("cli", "cache", "--", "--pipe")
                .redirectInput(stallThenWrite(directory.resolve("commands")).toFile());
        cli.environment().put("KUBERNETES_WEBSOCKET_PING_INTERVAL", "500");

        assertThat(Kubectl.finish(cli).printed()).contains("errors: 0, replies: " + (VALUES + 1));
        assertThat(here.call(cache.master(), "DBSIZE")).isEqualTo(String.valueOf(VALUES));
        assertThat(here.call(cache.master(), "GET", "key" + VALUES)).isEqualTo(VALUE);
    }

    @Test
    void closing_a_local_connection_closes_the_one_to_the_data_node() throws Exception {
        Path client = Files.writeString(directory.resolve("client"), RECONNECTING_CLIENT);
        assertThat(client.toFile().setExecutable(true)).isTrue();

        assertThat(kubectl.launch("cli", "cache", "--client", client.toString()))
                .isEqualTo(new Kubectl.Result(0, "OK\n"));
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
