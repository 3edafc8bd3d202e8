package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.FreePorts;
import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.archiver.TestArchive;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// The current programs open the directories that each release wrote. The README beside the fixtures describes them.
final class StoredDataIT {
    private static final Path FIXTURES = new CommittedFile("operator/src/test/resources/stored").path();

    @TempDir
    private Path directory;

    static List<String> releases() throws IOException {
        try (Stream<Path> entries = Files.list(FIXTURES)) {
            return entries.filter(Files::isDirectory)
                    .map(release -> release.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    /// A `Quorum` set elects only among intact nodes, so this also shows that the clean shutdown records still count.
    @ParameterizedTest
    @MethodSource("releases")
    void a_stopped_local_set_of_an_earlier_release_starts_with_the_same_voters_and_data(String release)
            throws Exception {
        assertThat(startLocalSet(release, "stopped").lastDataLoss()).isNull();
    }

    /// Killed nodes cannot prove that their disks hold every write, so the status must report a possible loss.
    @ParameterizedTest
    @MethodSource("releases")
    void a_killed_local_set_of_an_earlier_release_starts_with_the_same_voters_and_data(String release)
            throws Exception {
        assertThat(startLocalSet(release, "killed").lastDataLoss()).isNotNull();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void a_standalone_node_loads_the_data_of_an_earlier_release_unchanged(String release) throws IOException {
        String digest = copyFixture(release, "standalone");
        int port = FreePorts.findConsecutive(1);
        Process node = new ProcessBuilder(
                        RealNode.PROGRAM.toString(), "redis.conf", "--bind", "127.0.0.1", "--port", "" + port)
                .directory(directory.toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            await().atMost(RunningSet.TIMEOUT)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(TestNodeClient.ask(port, "DEBUG", "DIGEST"))
                            .isEqualTo(digest));
        } finally {
            node.destroyForcibly().onExit().join();
        }
    }

    /// Format 4 does not record the successor. `east` starts first, because following `west` ends its yield.
    @ParameterizedTest
    @CsvSource({"format-4, ''", "format-5, west"})
    void a_set_that_yielded_names_its_successor_and_follows_it_without_an_approval(String format, String successor)
            throws Exception {
        copy(FIXTURES.resolveSibling(format).resolve("failback"));
        int westPort = FreePorts.findConsecutive(2 * LocalOptions.SHARD_OFFSET);
        Path manifest = directory.resolve("east/cache.yaml");
        Files.writeString(manifest, Files.readString(manifest) + "  source: {host: 127.0.0.1, port: " + westPort + "}");
        RunningSet east = RunningSet.startOn(directory.resolve("east"), westPort + LocalOptions.SHARD_OFFSET);
        try {
            ImportSteps.awaitReply(east, "PONG", "PING");
            assertThat(TestNodeClient.status(east.nodePort("cache-0"), east.password())
                            .text("successorName", ""))
                    .isEqualTo(successor);
            RunningSet west = RunningSet.startOn(directory.resolve("west"), westPort);
            try {
                awaitRecordedDigest(east, "west");
            } finally {
                west.stop();
            }
        } finally {
            east.stop();
        }
    }

    static Stream<String> releasesWithStandby() throws IOException {
        return releasesWith("standby");
    }

    @ParameterizedTest
    @MethodSource("releasesWithStandby")
    void a_standby_set_of_an_earlier_release_keeps_its_data_and_catches_up_without_an_approval(String release)
            throws Exception {
        copy(FIXTURES.resolve(release).resolve("standby"));
        int primaryPort = FreePorts.findConsecutive(2 * LocalOptions.SHARD_OFFSET);
        Path manifest = directory.resolve("standby/cache.yaml");
        Files.writeString(manifest, Files.readString(manifest).replaceFirst("port: \\d+", "port: " + primaryPort));
        RunningSet standby = RunningSet.startOn(directory.resolve("standby"), primaryPort + LocalOptions.SHARD_OFFSET);
        try {
            awaitRecordedDigest(standby, "standby");
            assertThat(TestNodeClient.ask(standby.port(), "SET", "key", "value"))
                    .startsWith("-READONLY");
            RunningSet primary = RunningSet.startOn(directory.resolve("primary"), primaryPort);
            try {
                awaitRecordedDigest(standby, "primary");
            } finally {
                primary.stop();
            }
        } finally {
            standby.stop();
        }
    }

    private void awaitRecordedDigest(RunningSet set, String recordedSet) throws IOException {
        String digest = Files.readString(directory.resolve(recordedSet).resolve("digest"));
        ImportSteps.awaitReply(set, digest.strip(), "DEBUG", "DIGEST");
    }

    static Stream<String> releasesWithArchive() throws IOException {
        return releasesWith("archive");
    }

    @ParameterizedTest
    @MethodSource("releasesWithArchive")
    void an_archive_of_an_earlier_release_restores_each_recorded_time(String release, @TempDir Path work)
            throws IOException {
        copy(FIXTURES.resolve(release).resolve("archive"));
        TestArchive archive = TestArchive.at(directory, "shop/cache", work);
        List<String> points = Files.readAllLines(directory.resolve("shop/cache/points"));
        assertThat(points).isNotEmpty();
        for (String point : points) {
            String[] nameTimeDigest = point.split(" ", -1);
            String restored = archive.restore("--time=" + nameTimeDigest[1])
                    .inDataNode(node -> TestNodeClient.ask(node, "DEBUG", "DIGEST"));
            assertThat(restored).as(point).isEqualTo(nameTimeDigest[2]);
        }
    }

    static Stream<String> releasesWithShards() throws IOException {
        return releasesWith("sharded");
    }

    private static Stream<String> releasesWith(String scenario) throws IOException {
        return releases().stream()
                .filter(release -> Files.exists(FIXTURES.resolve(release).resolve(scenario)));
    }

    @ParameterizedTest
    @MethodSource("releasesWithShards")
    void a_sharded_set_of_an_earlier_release_starts_with_the_same_slots_and_data(String release) throws Exception {
        List<String> digests = copyFixture(release, "sharded").lines().toList();
        RunningSet set = RunningSet.startOn(directory, FreePorts.findConsecutive(3 * LocalOptions.SHARD_OFFSET));
        try {
            int first = set.port() + LocalOptions.SHARD_OFFSET;
            int second = first + LocalOptions.SHARD_OFFSET;
            await().atMost(RunningSet.TIMEOUT).ignoreExceptions().untilAsserted(() -> {
                assertThat(TestNodeClient.ask(first, "GET", "bar")).isEqualTo("stays");
                assertThat(TestNodeClient.ask(first, "GET", "foo"))
                        .startsWith("-MOVED ")
                        .endsWith(":" + second);
                assertThat(TestNodeClient.ask(second, "GET", "foo")).isEqualTo("migrates");
            });
            assertShard(first, digests.getFirst(), "{bar}stream");
            assertShard(second, digests.getLast(), "{foo}stream");
        } finally {
            set.stop();
        }
    }

    private static void assertShard(int port, String digest, String stream) throws IOException {
        String sha1OfReturnOne = "e0e1f9fabfc9d4800c877a703b823ac0578ff8db";
        assertThat(TestNodeClient.ask(port, "DEBUG", "DIGEST")).isEqualTo(digest);
        assertThat(TestNodeClient.ask(port, "EVALSHA", sha1OfReturnOne, "0")).isEqualTo("1");
        assertThat(TestNodeClient.ask(port, "CONFIG", "GET", "notify-keyspace-events"))
                .contains("xE");
        assertThat(TestNodeClient.ask(port, "XINFO", "STREAM", stream)).contains("idmp-duration 4321", "iids-added 1");
        assertThat(TestNodeClient.ask(port, "XPENDING", stream, "group", "-", "+", "1"))
                .startsWith("1-1 ")
                .endsWith(" " + Long.MAX_VALUE);
    }

    /// Checks the identity and the data of the started set, and returns its status.
    private RedisReplicaSetStatus startLocalSet(String release, String scenario) throws Exception {
        String digest = copyFixture(release, scenario);
        RedisReplicaSetStatus before = new KubernetesSerialization()
                .unmarshal(Files.readString(directory.resolve("data/cache/state.json")), StateFile.State.class)
                .status();

        RunningSet set = RunningSet.start(directory, Files.readString(directory.resolve("cache.yaml")));
        try {
            RedisReplicaSetStatus after = set.awaitHealthy(3).status();

            assertThat(after.epoch()).isGreaterThan(before.epoch());
            assertThat(after.rootEpoch()).isEqualTo(before.rootEpoch());
            assertThat(after.voters()).isEqualTo(before.voters());
            for (DataNodeStatus node : before.nodes()) {
                assertThat(TestNodeClient.ask(set.nodePort(node.name()), "DEBUG", "DIGEST"))
                        .as(node.name())
                        .isEqualTo(digest);
            }
            assertThat(TestNodeClient.ask(set.port(), "SET", "after", "upgrade"))
                    .isEqualTo("OK");
            return after;
        } finally {
            set.stop();
        }
    }

    /// Returns the digest that the release computed.
    private String copyFixture(String release, String scenario) throws IOException {
        Path fixture = FIXTURES.resolve(release).resolve(scenario);
        copy(fixture);
        return Files.readString(fixture.resolve("digest")).strip();
    }

    private void copy(Path fixture) throws IOException {
        try (Stream<Path> files = Files.walk(fixture)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = directory.resolve(fixture.relativize(file));
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
    }
}
