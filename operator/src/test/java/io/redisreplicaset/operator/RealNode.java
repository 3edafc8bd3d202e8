package io.redisreplicaset.operator;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// A data node process, started from the build's distribution.
@NullMarked
public final class RealNode {
    public static final Path PROGRAM = CommittedFile.repository().resolve("datanode/target/dist/bin/rrs-node");

    /// The password with which the coordinator authenticates to the node.
    public static final String SET_PASSWORD = "between-nodes";

    /// The production default. With less, a stall of a loaded machine causes failovers that no test has asked for.
    public static final Duration DETECTION_TIMEOUT = ofSeconds(2);

    private final Process process;
    private final int port;

    private RealNode(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    /// Starts a node without waiting until it accepts connections.
    public static RealNode start(Path directory, int port, String setId, String name, String... more)
            throws IOException {
        Path password = Files.writeString(directory.resolve("password"), SET_PASSWORD);
        List<String> words = new ArrayList<>(List.of(
                PROGRAM.toString(),
                "--port",
                String.valueOf(port),
                "--bind",
                "127.0.0.1",
                "--dir",
                directory.toString(),
                "--replicaset-id",
                setId,
                "--replicaset-name",
                name,
                "--replicaset-password-file",
                password.toString(),
                "--replicaset-detection-timeout",
                String.valueOf(DETECTION_TIMEOUT.toMillis()),
                "--exit-when-stdin-closes",
                "yes",
                "--shutdown-timeout",
                "1"));
        words.addAll(List.of(more));
        ProcessBuilder command = new ProcessBuilder(words);
        command.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("node.log").toFile()));
        command.environment().put("RRS_NODE_JAVA_OPTS", ShortLivedJvm.OPTIONS + " -Xmx256m");
        return new RealNode(command.start(), port);
    }

    public RealNode awaitAnswer() {
        await("the node at port " + port)
                .atMost(ofSeconds(60))
                .pollInterval(ofMillis(20))
                .pollDelay(ZERO)
                .ignoreExceptions()
                .until(() -> TestNodeClient.ask(port, "PING").equals("PONG"));
        return this;
    }

    public int port() {
        return port;
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public void send(UnixSignal signal) {
        signal.to(process.pid());
    }

    /// Sends SIGKILL and waits until the process has exited.
    public void kill() {
        process.destroyForcibly().onExit().join();
    }
}
