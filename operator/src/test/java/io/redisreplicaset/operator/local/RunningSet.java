package io.redisreplicaset.operator.local;

import static java.time.Duration.ofSeconds;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.BuiltRrs;
import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.ShortLivedJvm;
import io.redisreplicaset.operator.UnixSignal;
import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.node.TestNodeClient;
import io.redisreplicaset.testing.GrowingPoll;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.awaitility.core.ConditionTimeoutException;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;

/// Runs `rrs local` as a user would: in a separate process, with one child process per data node.
final class RunningSet {
    static final Path NODE_PROGRAM = RealNode.PROGRAM;

    /// A generous timeout for busy machines. A passing test never waits this long.
    static final Duration TIMEOUT = ofSeconds(90);

    private static final int PORTS = 130;
    private static final String SET = "cache";
    private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

    private final Path directory;
    private final int port;
    private final Process process;
    private final List<String> printed = new CopyOnWriteArrayList<>();
    private final List<String> stderrLines = new CopyOnWriteArrayList<>();
    private volatile int skippedLines;
    private final List<Thread> readers = new ArrayList<>();

    private RunningSet(Path directory, int port, Process process) {
        this.directory = directory;
        this.port = port;
        this.process = process;
        readers.add(collect(process.getInputStream(), printed));
        readers.add(collect(process.getErrorStream(), stderrLines));
    }

    /// Starts `rrs local` on free ports, with its data and spec file in `directory`.
    static RunningSet start(Path directory, String spec) throws IOException {
        Files.writeString(directory.resolve("cache.yaml"), spec);
        return startOn(directory, FreePorts.findConsecutive(PORTS));
    }

    /// Like [#start], on `::1`.
    static RunningSet startOnIpv6(Path directory, String spec) throws IOException {
        save(directory, spec);
        int port = FreePorts.findConsecutive(PORTS);
        ProcessBuilder command = command(directory, port, "-Djava.net.preferIPv6Addresses=true");
        return new RunningSet(directory, port, command.start());
    }

    /// Starts `rrs local` with the spec file that is already in `directory`.
    static RunningSet startOn(Path directory, int port) throws IOException {
        return new RunningSet(directory, port, command(directory, port).start());
    }

    static ProcessBuilder command(Path directory, int port, String... jvmOptions) {
        // A separate process group, as in a terminal, where Ctrl-C signals the whole group.
        List<String> words = new ArrayList<>(List.of("setsid"));
        words.addAll(BuiltRrs.command(jvmOptions));
        words.addAll(List.of(
                "local",
                directory.resolve("cache.yaml").toString(),
                "--dir",
                directory.resolve("data").toString(),
                "--port",
                String.valueOf(port),
                "--node-program",
                NODE_PROGRAM.toString()));
        ProcessBuilder command = new ProcessBuilder(words);
        command.environment().put("RRS_NODE_JAVA_OPTS", ShortLivedJvm.OPTIONS + " -Xmx256m");
        return command;
    }

    /// Builds a spec file. The long detection timeout keeps a machine stall of a second or two from causing an
    /// unexpected failover. A process exit is detected immediately regardless.
    static String spec(int replicas, String... more) {
        return spec(replicas, List.of(), more);
    }

    static String spec(int replicas, List<String> annotations, String... more) {
        StringBuilder text = new StringBuilder("""
            apiVersion: redisreplicaset.io/v1alpha1
            kind: RedisReplicaSet
            metadata:
              name: cache
            """);
        if (!annotations.isEmpty()) {
            text.append("  annotations:\n");
            annotations.forEach(line -> text.append("    ").append(line).append('\n'));
        }
        text.append("spec:\n  replicas: ").append(replicas).append('\n');
        text.append("  failover: {detectionTimeoutMillis: 5000}\n");
        for (String line : more) {
            text.append("  ").append(line).append('\n');
        }
        return text.toString();
    }

    /// Uses a platform thread, because a virtual one keeps its carrier while it reads a pipe. The JVM's spare carrier
    /// ends after 30 idle seconds, and on two cores no other virtual thread would run after that.
    private static Thread collect(InputStream from, List<String> into) {
        return Thread.ofPlatform().daemon().start(() -> {
            try (BufferedReader lines = new BufferedReader(new InputStreamReader(from, StandardCharsets.UTF_8))) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    into.add(line);
                }
            } catch (IOException closed) {
                // The process was ended by the test.
            }
        });
    }

    /// Saves the spec file as an editor does, by renaming a temporary file.
    void save(String spec) throws IOException {
        save(directory, spec);
    }

    static void save(Path directory, String spec) throws IOException {
        Path temporary = Files.writeString(directory.resolve("cache.yaml.tmp"), spec);
        Files.move(temporary, directory.resolve("cache.yaml"), StandardCopyOption.REPLACE_EXISTING);
    }

    // ------------------------------------------------------------------ accessors

    int port() {
        return port;
    }

    int replicaPort() {
        return port + 1;
    }

    int nodePort(String node) {
        return port + 10 + Integer.parseInt(node.substring(node.lastIndexOf('-') + 1));
    }

    long pid() {
        return process.pid();
    }

    long pidOf(String node) throws IOException {
        return TestNodeClient.pid(nodePort(node));
    }

    List<Long> nodePids() {
        return process.children().map(ProcessHandle::pid).toList();
    }

    List<String> stderrLines() {
        return stderrLines;
    }

    Path dataDirectory() {
        return directory.resolve("data").resolve(SET);
    }

    RedisReplicaSetStatus status() {
        Path file = dataDirectory().resolve("state.json");
        try {
            return Files.exists(file)
                    ? SERIALIZATION
                            .unmarshal(Files.readString(file), StateFile.State.class)
                            .status()
                    : RedisReplicaSetStatus.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    RedisClusterClient clusterClient() {
        return RedisClusterClient.builder()
                .nodes(Set.of(new HostAndPort(LocalSet.HOST, port)))
                .clientConfig(
                        DefaultJedisClientConfig.builder().timeoutMillis(15_000).build())
                .maxTotalRetriesDuration(Duration.ofSeconds(20))
                .build();
    }

    String master() {
        return String.valueOf(status().master());
    }

    /// Excludes the output so far from later checks.
    void skipOutput() {
        skippedLines = printed.size();
    }

    void rewindOutput() {
        skippedLines = 0;
    }

    List<String> printed() {
        // Copy first: the next output line would invalidate a sublist of the live list.
        List<String> all = List.copyOf(printed);
        return all.subList(skippedLines, all.size());
    }

    boolean hasPrinted(String words) {
        return printed().stream().anyMatch(line -> line.contains(words));
    }

    /// The printed warnings, except MasterSuspected, which one late reply can cause and which clears by itself.
    List<String> warnings() {
        return printed().stream()
                .filter(line -> line.contains("Warning") && !line.contains("MasterSuspected"))
                .toList();
    }

    // ------------------------------------------------------------------ waiting

    /// Waits until all data nodes are running, replicating and voting.
    RunningSet awaitHealthy(int nodes) {
        awaitThat(nodes + " nodes that serve", () -> isHealthy(nodes));
        return this;
    }

    /// Waits until all data nodes serve, but the set is `Degraded` for the given cause.
    void awaitDegraded(int nodes, String cause) {
        awaitThat("Degraded: " + cause, () -> {
            RedisReplicaSetStatus status = status();
            String reason = String.valueOf(status.phaseReason());
            return status.phase() == Phase.DEGRADED
                    && reason.startsWith(nodes + " of " + nodes + " nodes serve")
                    && reason.contains(cause);
        });
    }

    private boolean isHealthy(int nodes) {
        RedisReplicaSetStatus status = status();
        var voters = status.voters();
        return status.phase() == Phase.RUNNING
                // A completed switchover reports Running before the data nodes are observed again.
                && (nodes + " of " + nodes + " nodes serve").equals(status.phaseReason())
                && status.replicas() == nodes
                && status.readyReplicas() == nodes
                && status.failover() == null
                && status.unfinishedVoters() == null
                && voters != null
                && voters.members().size() == nodes
                && status.nodes().stream().allMatch(this::isOfThisProcess);
    }

    /// The password that authorizes control commands on the data nodes.
    String password() throws IOException {
        return Files.readString(directory.resolve("data/cache/password")).strip();
    }

    /// Whether the status entry describes the running process. The state file may still describe an earlier one.
    private boolean isOfThisProcess(DataNodeStatus node) {
        try {
            return TestNodeClient.status(nodePort(node.name()), password())
                    .text("runId")
                    .equals(node.runId());
        } catch (IOException another) {
            return false;
        }
    }

    void awaitPrinted(String words) {
        awaitThat("a line with '" + words + "'", () -> hasPrinted(words));
    }

    void awaitThat(String what, BooleanSupplier condition) {
        try {
            await(what)
                    .atMost(TIMEOUT)
                    .pollInterval(new GrowingPoll(10))
                    .pollDelay(Duration.ZERO)
                    .until(() -> condition.getAsBoolean() || !process.isAlive());
        } catch (ConditionTimeoutException late) {
            throw new AssertionError(what + " did not come about:\n" + this, late);
        }
        if (!process.isAlive() && !condition.getAsBoolean()) {
            throw new AssertionError("it has ended before there was " + what + ":\n" + this);
        }
    }

    /// @return the exit code
    int awaitExit() throws InterruptedException {
        if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new AssertionError("it does not end:\n" + this);
        }
        for (Thread reader : readers) {
            reader.join();
        }
        return process.exitValue();
    }

    /// Sends SIGINT to the process group, as a terminal does, and waits for the exit.
    int pressCtrlC() throws InterruptedException {
        UnixSignal.INT.to(-pid());
        return awaitExit();
    }

    /// Stops `rrs local`, forcibly if necessary.
    void stop() throws InterruptedException {
        if (process.isAlive()) {
            process.destroy();
            if (!process.waitFor(40, TimeUnit.SECONDS)) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
        }
    }

    /// All stdout and stderr output, for failure messages.
    @Override
    public String toString() {
        return String.join("\n", printed) + "\n" + String.join("\n", stderrLines);
    }
}
