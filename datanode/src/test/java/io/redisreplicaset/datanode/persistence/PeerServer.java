package io.redisreplicaset.datanode.persistence;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.redisreplicaset.datanode.wire.Server;
import io.redisreplicaset.testing.TestFork;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// A real redis-server on loopback, with its own directory. `-Dpeer.server=PATH` selects another binary, such as
/// valkey-server.
public final class PeerServer implements Server {
    private static final int PORTS = 10_000 / TestFork.MAX_FORKS;
    private static final int LOWEST_PORT = 10_000 + TestFork.index() * PORTS;
    private static final AtomicInteger NEXT_PORT = new AtomicInteger(new Random().nextInt(PORTS));

    private final Process process;
    private final int port;
    private final Path log;

    private PeerServer(Process process, int port, Path log) {
        this.process = process;
        this.port = port;
        this.log = log;
    }

    /// Whether redis-server and redis-check-rdb are on the `PATH`.
    public static boolean isInstalled() {
        return isOnPath("redis-server") && isOnPath("redis-check-rdb");
    }

    private static boolean isOnPath(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }

    /// Returns a port that is free now and was not returned before. It is outside the ephemeral range, where an
    /// outgoing connection could take it before the server starts or restarts.
    public static int freePort() {
        for (int attempt = 0; attempt < PORTS; attempt++) {
            int port = LOWEST_PORT + Math.floorMod(NEXT_PORT.getAndIncrement(), PORTS);
            try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return probe.getLocalPort();
            } catch (IOException taken) {
                // The port is in use; try the next one.
            }
        }
        throw new IllegalStateException("no free port from " + LOWEST_PORT + " to " + (LOWEST_PORT + PORTS - 1));
    }

    public static PeerServer start(Path directory, String... directives) throws IOException {
        return startAt(freePort(), directory, directives);
    }

    public static PeerServer startAt(int port, Path directory, String... directives) throws IOException {
        return launch(System.getProperty("peer.server", "redis-server"), port, directory, directives);
    }

    /// Starts the valkey-server that `RRS_VALKEY_SERVER` names. Skips the test if the binary is missing.
    public static PeerServer valkey(Path directory, String... directives) throws IOException {
        return installed(
                System.getenv().getOrDefault("RRS_VALKEY_SERVER", "/usr/bin/valkey-server"), directory, directives);
    }

    /// Starts a release of Valkey, such as `8.0`, that config/test/tools has installed. Skips the test without it.
    public static PeerServer valkey(String release, Path directory, String... directives) throws IOException {
        return installed(cachedProgram("valkey", release), directory, directives);
    }

    /// Starts a release of Redis, such as `8.8`, that config/test/tools has installed. Skips the test without it.
    public static PeerServer redis(String release, Path directory, String... directives) throws IOException {
        return installed(cachedProgram("redis", release), directory, directives);
    }

    private static String cachedProgram(String product, String release) {
        String cache = System.getenv().getOrDefault("RRS_CLUSTER_HOME", System.getenv("HOME") + "/.cache/rrs-cluster");
        return "%s/%s-%s/bin/%s-server".formatted(cache, product, release, product);
    }

    private static PeerServer installed(String program, Path directory, String... directives) throws IOException {
        assumeTrue(
                Files.isExecutable(Path.of(program)), "no " + program + "; with micromamba, make test-all installs it");
        return launch(program, freePort(), directory, directives);
    }

    private static PeerServer launch(String program, int port, Path directory, String... directives)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(
                program,
                "--port",
                Integer.toString(port),
                "--bind",
                "127.0.0.1",
                "--dir",
                directory.toString(),
                "--save",
                ""));
        // Redis 6.2 always allows DEBUG, and refuses the directive.
        if (!program.equals(cachedProgram("redis", "6.2"))) {
            command.addAll(List.of("--enable-debug-command", "yes"));
        }
        command.addAll(List.of(directives));
        return run(command, port, directory, "Ready to accept connections");
    }

    /// Starts a real redis-sentinel, which rewrites the given configuration file.
    public static PeerServer sentinel(Path file) throws IOException {
        int port = freePort();
        List<String> command =
                List.of("redis-sentinel", file.toString(), "--port", Integer.toString(port), "--bind", "127.0.0.1");
        return run(command, port, file.resolveSibling("."), "Sentinel ID is");
    }

    private static PeerServer run(List<String> command, int port, Path directory, String readyLine) throws IOException {
        Path log = Files.createTempFile(directory, "redis", ".log");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        PeerServer server = new PeerServer(process, port, log);
        server.awaitLog(readyLine);
        return server;
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public long pid() {
        return process.pid();
    }

    @Override
    public String log() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public void awaitExit() {
        try {
            if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw new AssertionError("redis-server did not end; its log:\n" + log());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
    }

    /// Kills the process, because a graceful shutdown would wait for replicas that the test has stopped.
    @Override
    public void close() {
        process.destroyForcibly();
        awaitExit();
    }
}
