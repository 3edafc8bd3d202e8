package io.redisreplicaset.datanode.server;

import io.redisreplicaset.datanode.persistence.PeerServer;
import io.redisreplicaset.datanode.wire.Server;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.Jedis;

/// A data node running as a child process, with its log.
public final class NodeProcess implements Server {
    /// The set's internal password, used by all test nodes.
    public static final String SET_PASSWORD = "between-nodes";

    /// The passwords derived from `SET_PASSWORD` for the users `replicaset:node` and `replicaset:backup`.
    public static final String NODE_PASSWORD = "32277760e579af9a1ead69f80e91dbd56b2b88e684904343b22cff571ee5759c";

    public static final String BACKUP_PASSWORD = "8862c677b60634f852b1a0172f6230630166aaf5ef539cb9179e43a6b9979542";

    /// Pass `-Drrs.io-threads=3` to run any test against nodes with I/O threads.
    private static final String IO_THREADS = System.getProperty("rrs.io-threads", "1");

    private static final long NO_LIMIT = -1;
    private static final int ANY_PORT = 0;
    private static final int FAULT = 70;

    private final Process process;
    private final Path log;
    private final int port;

    private NodeProcess(Process process, Path log, int port) {
        this.process = process;
        this.log = log;
        this.port = port;
    }

    /// The launch options of a node.
    ///
    /// @param configFile read first, so command-line directives override it
    /// @param logDirectory the directory for the log and other test files that are not the node's data
    /// @param maxFileKilobytes the file size limit (`ulimit -f`), which simulates a full disk
    /// @param port 0 for any free port
    /// @param release the distribution of an earlier release, to run instead of this build
    public record LaunchOptions(
            Path directory,
            Path logDirectory,
            Optional<Path> configFile,
            List<String> jvmOptions,
            long maxFileKilobytes,
            int port,
            List<String> directives,
            Optional<Path> release) {
        public static LaunchOptions in(Path directory, String... directives) {
            return new LaunchOptions(
                    directory,
                    directory,
                    Optional.empty(),
                    List.of(),
                    NO_LIMIT,
                    ANY_PORT,
                    List.of(directives),
                    Optional.empty());
        }

        public LaunchOptions withConfigFile(Path file) {
            return new LaunchOptions(
                    directory,
                    logDirectory,
                    Optional.of(file),
                    jvmOptions,
                    maxFileKilobytes,
                    port,
                    directives,
                    release);
        }

        public LaunchOptions withJvmOptions(String... options) {
            return new LaunchOptions(
                    directory, logDirectory, configFile, List.of(options), maxFileKilobytes, port, directives, release);
        }

        public LaunchOptions withFilesUpToKilobytes(long limit) {
            return new LaunchOptions(directory, logDirectory, configFile, jvmOptions, limit, port, directives, release);
        }

        public LaunchOptions loggingTo(Path other) {
            return new LaunchOptions(
                    directory, other, configFile, jvmOptions, maxFileKilobytes, port, directives, release);
        }

        public LaunchOptions ofRelease(Optional<Path> other) {
            return new LaunchOptions(
                    directory, logDirectory, configFile, jvmOptions, maxFileKilobytes, port, directives, other);
        }

        public LaunchOptions atPort(int wanted) {
            return new LaunchOptions(
                    directory, logDirectory, configFile, jvmOptions, maxFileKilobytes, wanted, directives, release);
        }
    }

    /// Starts a node and waits until it has loaded its data.
    public static NodeProcess serving(LaunchOptions launch) throws IOException {
        NodeProcess node = started(launch);
        node.awaitLog("Ready to accept connections");
        return node;
    }

    /// Starts a node and does not wait.
    public static NodeProcess started(LaunchOptions launch) throws IOException {
        return started(List.of(), launch);
    }

    /// @param launcher a command that executes its remaining arguments in the same process
    public static NodeProcess started(List<String> launcher, LaunchOptions launch) throws IOException {
        int port = launch.port == ANY_PORT ? PeerServer.freePort() : launch.port;
        List<String> command = new ArrayList<>(launcher);
        if (launch.maxFileKilobytes != NO_LIMIT) {
            command.addAll(List.of("/bin/bash", "-c", "ulimit -f " + launch.maxFileKilobytes + "; exec \"$0\" \"$@\""));
        }
        Path lib = launch.release.orElse(Path.of("target/dist")).resolve("lib");
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("@" + lib.resolve("jvm.options"), "@../config/test/short-lived.options"));
        command.addAll(launch.jvmOptions);
        command.addAll(
                launch.release.isPresent()
                        ? List.of("-jar", lib.resolve("rrs-node.jar").toString())
                        : BuiltNode.arguments());
        launch.configFile.ifPresent(file -> command.add(file.toString()));
        command.addAll(List.of("--port", Integer.toString(port), "--bind", "127.0.0.1"));
        command.addAll(List.of("--dir", launch.directory.toString(), "--enable-debug-command", "yes"));
        Path setPassword = Files.createTempFile(launch.logDirectory, "set", ".password");
        command.addAll(List.of("--replicaset-password-file", Files.writeString(setPassword, SET_PASSWORD + "\n") + ""));
        command.addAll(List.of("--io-threads", IO_THREADS));
        command.addAll(launch.directives);
        Path log = Files.createTempFile(launch.logDirectory, "node", ".log");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        return new NodeProcess(process, log, port);
    }

    @Override
    public String log() {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /// Returns the value of an `INFO persistence` field.
    static String info(Jedis client, String name) {
        return client.info("persistence")
                .lines()
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1))
                .findFirst()
                .orElse("(none)");
    }

    public static String text(Object reply) {
        return new String((byte[]) reply, StandardCharsets.UTF_8);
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
    public boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public void awaitExit() {
        exitCode();
    }

    public int exitCode() {
        try {
            if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                throw new AssertionError("the node did not end; its log:\n" + log());
            }
            return process.exitValue();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
    }

    /// Makes all file writes of the node fail, or succeed again. Uses `prlimit`, so it does not need root.
    public void refuseWrites(boolean wanted) throws IOException {
        String limit = wanted ? "0:unlimited" : "unlimited:unlimited";
        try {
            int code = new ProcessBuilder("prlimit", "--pid", Long.toString(pid()), "--fsize=" + limit)
                    .start()
                    .waitFor();
            if (code != 0) {
                throw new AssertionError("prlimit ended with " + code);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
    }

    /// Kills the node. Fails the test if the node had already exited with an internal error.
    @Override
    public void close() {
        boolean hasFault = !process.isAlive() && process.exitValue() == FAULT;
        process.destroyForcibly();
        awaitExit();
        if (hasFault) {
            throw new AssertionError("the node hit an internal error; its log:\n" + log());
        }
    }
}
