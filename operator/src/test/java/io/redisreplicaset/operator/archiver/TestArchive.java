package io.redisreplicaset.operator.archiver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.BuiltRrs;
import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.Minio;
import io.redisreplicaset.operator.app.RrsMain;
import io.redisreplicaset.operator.archive.ArchiveReport;
import io.redisreplicaset.operator.archive.RestoredPoint;
import io.redisreplicaset.operator.node.SetUser;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/// Runs `rrs archive` on one path of a store: the archiver in a process of its own, the rest in this one.
public final class TestArchive implements AutoCloseable {
    private static final String NEW_ARCHIVE = "--path=shop/cache/archive-test";
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final Path directory;
    private final List<String> store;
    private final List<String> sources = new ArrayList<>();
    private final int reportPort = FreePorts.findConsecutive(1);
    private Optional<Process> archiver = Optional.empty();
    private int directories;

    private TestArchive(Path directory, List<String> store) {
        this.directory = directory;
        this.store = store;
    }

    /// @param directory for the spool, the log and the restored data
    public static TestArchive in(Minio minio, Path directory) throws IOException {
        Path keys = Files.createDirectories(directory.resolve("keys"));
        for (var key : Minio.KEYS.entrySet()) {
            Files.writeString(keys.resolve(key.getKey()), key.getValue());
        }
        return new TestArchive(
                directory,
                List.of(NEW_ARCHIVE, "--bucket=" + Minio.BUCKET, "--endpoint=" + minio.endpoint(), "--keys=" + keys));
    }

    /// @param store the options of `rrs` that select a store
    public static TestArchive in(List<String> store, Path directory) {
        return new TestArchive(
                directory, Stream.concat(Stream.of(NEW_ARCHIVE), store.stream()).toList());
    }

    /// Opens a path in a directory store.
    public static TestArchive at(Path store, String path, Path directory) {
        return new TestArchive(directory, List.of("--path=" + path, "--folder=" + store));
    }

    public static TestArchive onVolume(Path store, Path directory) throws IOException {
        return new TestArchive(
                Files.createDirectories(directory), List.of(NEW_ARCHIVE, "--folder=" + Files.createDirectories(store)));
    }

    // ---- Archiving

    /// Adds a replica set or a shard to those that the next archiver reads.
    public TestArchive of(Optional<Integer> shard, List<Integer> nodePorts, String setPassword) throws IOException {
        shard.ifPresent(index -> sources.add("--shard=" + index));
        Stream<String> nodes = nodePorts.stream().map(port -> "127.0.0.1:" + port);
        return ofAddresses(nodes.toList(), setPassword);
    }

    /// Adds a replica set whose data nodes are given as `host:port`.
    public TestArchive ofAddresses(List<String> nodes, String setPassword) throws IOException {
        Path password = Files.writeString(newPath("password"), SetUser.BACKUP.password(setPassword));
        sources.add("--nodes=" + String.join(",", nodes));
        sources.add("--password-file=" + password);
        return this;
    }

    /// Forgets the sets that were added.
    public TestArchive ofNone() {
        sources.clear();
        return this;
    }

    /// Starts an archiver with the heap of its pod, and an empty spool as on another Kubernetes node.
    public void start(String... options) throws IOException {
        startWith(BuiltRrs.command("-Xmx96m"), options);
    }

    /// Starts an archiver with this command in place of `rrs`, such as the launcher of an earlier release.
    public void startWith(List<String> program, String... options) throws IOException {
        List<String> words = new ArrayList<>(program);
        words.addAll(arguments("write", "--spool=" + newPath("spool"), "--listen=127.0.0.1:" + reportPort));
        words.addAll(sources);
        words.addAll(List.of(options));
        archiver = Optional.of(new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
                .start());
    }

    public void kill() {
        archiver.ifPresent(process -> process.destroyForcibly().onExit().join());
    }

    /// Stops the archiver as the kubelet does.
    public void stop() {
        archiver.orElseThrow().destroy();
        archiver.get().onExit().join();
    }

    public ArchiveReport report() throws IOException {
        try (InputStream body = URI.create("http://127.0.0.1:" + reportPort + ArchiveReport.URL_PATH)
                .toURL()
                .openStream()) {
            return ArchiveReport.parse(new String(body.readAllBytes(), UTF_8));
        }
    }

    public ArchiveReport awaitReport(Predicate<ArchiveReport> condition) {
        try {
            return await().atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(this::report, condition);
        } catch (ConditionTimeoutException late) {
            throw new AssertionError(toString(), late);
        }
    }

    /// Waits until the present time can be restored, and returns that time.
    public long awaitNow() {
        long now = System.currentTimeMillis();
        awaitReport(report ->
                !report.windows().isEmpty() && report.windows().getLast().toMillis() > now);
        return awaitReport(_ -> true).windows().getLast().contains(now) ? now : awaitNow();
    }

    // ---- Restoring

    /// The output and exit code of one command.
    public record Result(int exitCode, String output) {}

    public Result run(String command, String... options) {
        StringWriter output = new StringWriter();
        int exitCode = RrsMain.line()
                .setOut(new PrintWriter(output, true))
                .setErr(new PrintWriter(output, true))
                .execute(arguments(command, options).toArray(String[]::new));
        return new Result(exitCode, output.toString().strip());
    }

    /// Restores into a new directory.
    public RestoredData restore(String... options) {
        Path into = newPath("restored");
        Result result = restoreInto(into, options);
        assertThat(result.exitCode).as("%s%n%s", result.output, this).isZero();
        return new RestoredData(
                into, RestoredPoint.parse(result.output).orElseThrow().toEpochMilli());
    }

    /// Returns the error of a restore, which must leave nothing that a data node would load.
    public String refusal(String... options) {
        Path into = newPath("refused");
        Result result = restoreInto(into, options);
        assertThat(result.exitCode).as(result.output).isOne();
        assertThat(into.toFile().list()).isNullOrEmpty();
        return result.output;
    }

    private Result restoreInto(Path into, String... options) {
        return run(
                "restore",
                Stream.concat(Stream.of("--into=" + into), Stream.of(options)).toArray(String[]::new));
    }

    public static String time(long millis) {
        return "--time=" + Instant.ofEpochMilli(millis);
    }

    private List<String> arguments(String command, String... options) {
        return Stream.of(List.of("archive", command), store, List.of(options))
                .flatMap(List::stream)
                .toList();
    }

    private Path newPath(String kind) {
        return directory.resolve(kind + "-" + directories++);
    }

    private Path log() {
        return directory.resolve("archiver.log");
    }

    @Override
    public void close() {
        kill();
    }

    /// The archivers' output, for failure messages.
    @Override
    public String toString() {
        try {
            return Files.readString(log());
        } catch (IOException none) {
            return "no archiver has run";
        }
    }
}
