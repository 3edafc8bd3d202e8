package io.redisreplicaset.operator;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// A local redis-server process, used as the external source that a set replicates from.
@NullMarked
public final class RealRedis implements AutoCloseable {
    private final String program;
    private final Path config;
    private final int port;
    private Process process;

    /// @param lines configuration lines in addition to the port and directory settings
    public RealRedis(Path directory, int port, String... lines) throws IOException {
        this("redis-server", directory, port, lines);
    }

    /// Starts a release, such as `8.8`, that config/test/tools has installed. Skips the test without it.
    public static RealRedis ofRelease(String release, Path directory, String... lines) throws IOException {
        String cache = System.getenv().getOrDefault("RRS_CLUSTER_HOME", System.getenv("HOME") + "/.cache/rrs-cluster");
        Path program = Path.of(cache, "redis-" + release, "bin", "redis-server");
        assumeTrue(Files.isExecutable(program), "no " + program + "; with micromamba, make test-all installs it");
        return new RealRedis(program.toString(), directory, FreePorts.findConsecutive(1), lines);
    }

    private RealRedis(String program, Path directory, int port, String... lines) throws IOException {
        this.program = program;
        Files.createDirectories(directory);
        this.port = port;
        this.config = Files.writeString(
                directory.resolve("redis.conf"),
                "port %d\nbind 127.0.0.1\ndir %s\nsave \"\"\nrepl-diskless-sync-delay 0\n%s\n"
                        .formatted(port, directory, String.join("\n", lines)));
        this.process = start();
    }

    private Process start() throws IOException {
        Process started = new ProcessBuilder(program, config.toString())
                .redirectErrorStream(true)
                .redirectOutput(config.resolveSibling("redis.log").toFile())
                .start();
        await("redis-server answers")
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> ask("PING").equals("PONG"));
        return started;
    }

    public int port() {
        return port;
    }

    public String ask(String... words) throws IOException {
        return TestNodeClient.ask(port, words);
    }

    /// Kills and restarts the server. It comes back empty unless the test made it save.
    public void killAndStart() throws IOException {
        kill();
        process = start();
    }

    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }
}
