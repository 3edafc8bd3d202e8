package io.redisreplicaset.operator.local;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.RealRedis;
import io.redisreplicaset.operator.app.RrsMain;
import io.redisreplicaset.operator.archiver.RestoredData;
import io.redisreplicaset.operator.archiver.TestArchive;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.SetUser;
import io.redisreplicaset.operator.node.TestNodeClient;
import io.redisreplicaset.operator.transfer.TestKey;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Encrypted backups and archives of a real set, read by this program and by `age` and Redis.
final class LocalEncryptionIT {
    private static final String SECRET = "a value that must not be readable in the store";

    private static RunningSet set;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start(@TempDir Path setDirectory) throws IOException {
        set = RunningSet.start(setDirectory, RunningSet.spec(1)).awaitHealthy(1);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (set != null) {
            set.stop();
        }
    }

    private static void write(String key, String value) throws IOException {
        try (NodeConnection master = TestNodeClient.open(set.port())) {
            assertThat(TestNodeClient.ask(master, "SET", key, value)).isEqualTo("OK");
        }
    }

    private static String read(RestoredData data, String key) throws IOException {
        return data.inDataNode(node -> TestNodeClient.ask(node, "GET", key));
    }

    private TestArchive.Result transfer(String... words) {
        StringWriter output = new StringWriter();
        Stream<String> store = Stream.of("--folder=" + directory, "--path=a.rdb");
        int exitCode = RrsMain.line()
                .setOut(new PrintWriter(output, true))
                .execute(Stream.of(Stream.of("transfer"), Stream.of(words), store)
                        .flatMap(part -> part)
                        .toArray(String[]::new));
        return new TestArchive.Result(exitCode, output.toString());
    }

    private static String run(Path workingDirectory, String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .directory(workingDirectory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), ISO_8859_1);
        assertThat(process.waitFor()).as(output).isZero();
        return output.strip();
    }

    @Test
    void age_decrypts_a_backup_and_redis_loads_the_result() throws IOException, InterruptedException {
        run(directory, "age-keygen", "--output", "key.txt");
        String recipient = run(directory, "age-keygen", "-y", "key.txt");
        TestKey second = TestKey.generate();
        write("backed-up", SECRET);
        String node = "127.0.0.1:" + set.nodePort("cache-0");
        Path password = Files.writeString(directory.resolve("password"), SetUser.BACKUP.password(set.password()));

        TestArchive.Result saved = transfer(
                "save",
                "--node=" + node,
                "--master=" + node,
                "--password-file=" + password,
                "--recipient=" + recipient,
                "--recipient=" + second.publicKey());

        assertThat(saved.exitCode()).as(saved.output()).isZero();
        assertThat(Files.readString(directory.resolve("a.rdb"), ISO_8859_1)).doesNotContain("backed-up", "REDIS");
        run(directory, "sha256sum", "--check", "a.rdb.sha256");
        Path redisData = Files.createDirectory(directory.resolve("redis"));
        run(directory, "age", "--decrypt", "--identity", "key.txt", "--output", "redis/dump.rdb", "a.rdb");
        try (RealRedis redis = RealRedis.ofRelease("8.8", redisData)) {
            assertThat(redis.ask("GET", "backed-up")).isEqualTo(SECRET);
        }

        Path into = Files.createDirectory(directory.resolve("restored"));
        Path wrong = TestKey.generate().saveTo(directory.resolve("wrong.txt"));
        TestArchive.Result refused = transfer("restore", "--into=" + into, "--identity=" + wrong);
        assertThat(refused.exitCode()).isOne();
        assertThat(refused.output()).contains("a.rdb is encrypted for", recipient, second.publicKey());
        assertThat(into).isEmptyDirectory();
        Path right = second.saveTo(directory.resolve("second.txt"));
        assertThat(transfer("restore", "--into=" + into, "--identity=" + right).exitCode())
                .isZero();
        assertThat(read(new RestoredData(into, 0), "backed-up")).isEqualTo(SECRET);
    }

    @Test
    void an_archive_is_restored_across_turning_encryption_on_and_a_rotation() throws IOException {
        TestKey old = TestKey.generate();
        TestKey next = TestKey.generate();
        String withOld = "--identity=" + old.saveTo(directory.resolve("old.txt"));
        String withNext = "--identity=" + next.saveTo(directory.resolve("next.txt"));
        Path store = directory.resolve("store");
        try (TestArchive archive = TestArchive.onVolume(store, directory.resolve("work"))
                .of(Optional.empty(), List.of(set.nodePort("cache-0")), set.password())) {
            String plain = archiveStep(archive, store, 1, "--retention-hours=1");
            List<Path> plainFiles = dataFiles(store);
            String forOld = archiveStep(archive, store, 2, "--recipient=" + old.publicKey());
            String forNext = archiveStep(archive, store, 3, "--recipient=" + next.publicKey());

            assertThat(archive.refusal()).contains("is encrypted for " + next.publicKey(), "no private key");
            assertThat(archive.refusal(forNext, withOld)).contains("is encrypted for " + next.publicKey());
            assertThat(archive.refusal(forOld, withNext)).contains("is encrypted for " + old.publicKey());
            assertThat(read(archive.restore(plain), "step")).isEqualTo("1");
            assertThat(read(archive.restore(forOld, withOld), "step")).isEqualTo("2");
            assertThat(read(archive.restore(forNext, withNext), "step")).isEqualTo("3");
            assertThat(dataFiles(store))
                    .filteredOn(file -> !plainFiles.contains(file))
                    .isNotEmpty()
                    .allSatisfy(file ->
                            assertThat(Files.readString(file, ISO_8859_1)).startsWith("age-encryption.org/v1"));

            Path newest =
                    files(store, ".rdb").stream().max(Comparator.naturalOrder()).orElseThrow();
            Files.write(newest, new byte[(int) Files.size(newest)]);
            assertThat(archive.refusal(forNext, withNext))
                    .containsSubsequence(newest.getFileName() + " is damaged", "encrypted for " + old.publicKey());
        }
    }

    /// Runs an archiver until it has taken its own base and archived a write, and returns the option for that time.
    private static String archiveStep(TestArchive archive, Path store, int step, String option) throws IOException {
        archive.start("--interval-seconds=1", option);
        set.awaitThat("base " + step, () -> files(store, ".rdb.sha256").size() == step);
        write("step", Integer.toString(step));
        archive.awaitNow();
        String time = TestArchive.time(archive.awaitNow());
        archive.awaitNow();
        archive.stop();
        return time;
    }

    private static List<Path> dataFiles(Path store) {
        return files(store, ".rdb", ".gz").stream()
                .filter(file -> !file.toString().contains("/index/"))
                .toList();
    }

    private static List<Path> files(Path store, String... suffixes) {
        try (Stream<Path> files = Files.walk(store)) {
            return files.filter(file -> Stream.of(suffixes).anyMatch(file.toString()::endsWith))
                    .toList();
        } catch (IOException | UncheckedIOException _) {
            // The archiver has renamed a file during the walk.
            return List.of();
        }
    }
}
