package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.coordinator.MonotonicClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// When `rrs local` cannot start, it reports why in one line and changes nothing.
final class LocalStartupErrorsIT {
    @TempDir
    private Path directory = Path.of("");

    private final int port = FreePorts.findConsecutive(130);
    private final RecordingDisplay display = new RecordingDisplay();

    @Test
    void a_missing_manifest_is_reported() {
        assertThat(refusal()).isEqualTo("there is no file " + file());
        assertThat(data()).doesNotExist();
    }

    @Test
    void an_invalid_spec_is_reported() throws IOException {
        Files.writeString(file(), RunningSet.spec(2, "durability: Quorum"));

        assertThat(refusal())
                .isEqualTo(file() + ": spec.durability: expected Async, or 3 replicas or more, got Quorum with 2");
        assertThat(data()).doesNotExist();
    }

    @Test
    void a_directory_that_cannot_be_created_is_reported() throws IOException {
        Files.writeString(file(), RunningSet.spec(3));
        Files.writeString(data(), "in the way");

        assertThat(refusal())
                .startsWith("the directory " + data().resolve("cache") + " cannot be used: ")
                .endsWith("; choose another one with --dir")
                .hasLineCount(1);
        assertThat(data()).hasContent("in the way");
    }

    @Test
    void a_node_port_in_use_is_reported() throws IOException {
        Files.writeString(file(), RunningSet.spec(3));
        try (ServerSocket _ = listen(port + 11);
                ServerSocket _ = listen(port + 112)) {
            assertThat(refusal())
                    .isEqualTo("ports for the nodes are in use: " + (port + 11) + ", " + (port + 112)
                            + "; choose others with --port or --node-port");
        }
        assertThat(display.printed).isEmpty();
    }

    @Test
    void a_master_port_in_use_is_reported() throws IOException {
        Files.writeString(file(), RunningSet.spec(3));
        try (ServerSocket _ = listen(port)) {
            assertThat(refusal())
                    .startsWith("port " + port + " cannot be used: ")
                    .endsWith("; choose another one with --port");
        }
    }

    @Test
    void a_replica_port_in_use_is_reported() throws IOException {
        Files.writeString(file(), RunningSet.spec(3));
        try (ServerSocket _ = listen(port + 1)) {
            assertThat(refusal()).endsWith("; choose another one with --replica-port");
        }
        assertThat(FreePorts.areFree(port, 1)).as("the other one is let go").isTrue();
    }

    @Test
    void a_corrupt_state_file_is_reported_and_left_unchanged() throws IOException {
        Files.writeString(file(), RunningSet.spec(3));
        Path state = Files.writeString(
                Files.createDirectories(data().resolve("cache")).resolve("state.json"), "{\"setId\":");

        assertThat(refusal()).startsWith(state + " cannot be used: ").hasLineCount(1);
        assertThat(state).hasContent("{\"setId\":");
    }

    @Test
    void a_failed_start_releases_the_directory_lock() throws IOException {
        Files.writeString(file(), RunningSet.spec(3));
        try (ServerSocket _ = listen(port)) {
            refusal();
        }
        Files.delete(data().resolve("cache/state.json"));

        try (ServerSocket _ = listen(port + 1)) {
            assertThat(refusal()).as("the lock was let go").contains("--replica-port");
        }
    }

    private String refusal() {
        LocalOptions options = new LocalOptions(
                file(), data(), port, port + 1, port + 10, OptionalInt.empty(), RunningSet.NODE_PROGRAM);
        LocalRun run = new LocalRun(options, display, new MonotonicClock());
        LocalRunException problem = catchThrowableOfType(LocalRunException.class, run::run);
        return String.valueOf(problem.getMessage());
    }

    private Path file() {
        return directory.resolve("cache.yaml");
    }

    private Path data() {
        return directory.resolve("data");
    }

    private static ServerSocket listen(int port) throws IOException {
        ServerSocket server = new ServerSocket();
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        return server;
    }
}
