package io.redisreplicaset.operator.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.operator.Minio;
import io.redisreplicaset.operator.UnixSignal;
import io.redisreplicaset.operator.archiver.NumberedWriter;
import io.redisreplicaset.operator.archiver.RestoredData;
import io.redisreplicaset.operator.archiver.TestArchive;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.TestNodeClient;
import io.redisreplicaset.testing.TestSeed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Archives a `Quorum` set to MinIO through faults, and restores it to random times.
final class LocalArchiveIT {
    private static final int NODES = 3;

    @TempDir
    private Path directory;

    private final Random random = new Random(TestSeed.next());
    private Minio minio;
    private RunningSet set;
    private TestArchive archive;

    @BeforeEach
    void start() throws IOException {
        minio = Minio.start(directory.resolve("minio"));
        set = RunningSet.start(directory, RunningSet.spec(NODES, "durability: Quorum"));
        set.awaitHealthy(NODES);
        List<Integer> ports = IntStream.range(0, NODES)
                .mapToObj(i -> set.nodePort("cache-" + i))
                .toList();
        archive = TestArchive.in(minio, directory.resolve("archive")).of(Optional.empty(), ports, set.password());
    }

    @AfterEach
    void stop() throws InterruptedException {
        Optional.ofNullable(archive).ifPresent(TestArchive::close);
        Optional.ofNullable(minio).ifPresent(Minio::close);
        if (set != null) {
            set.stop();
        }
    }

    @Test
    void random_times_restore_an_exact_prefix_after_a_failover_an_archiver_kill_and_a_store_outage()
            throws IOException {
        restoreAfterFaults(1, 300, 6);
    }

    /// The paced writes alone take half of the default timeout, and each target starts two servers.
    @Test
    @Tag("long")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void a_hundred_random_times_do_so_after_many_faults_and_long_outages() throws IOException {
        restoreAfterFaults(4, 5_000, 100);
    }

    /// @param writes the length of each outage
    private void restoreAfterFaults(int rounds, int writes, int targets) throws IOException {
        NumberedWriter writer = new NumberedWriter(set.port());
        long fromMillis;
        long toMillis;
        try (writer) {
            writer.awaitMore(100);
            archive.start("--interval-seconds=1");
            fromMillis = archive.awaitNow();
            for (int round = 0; round < rounds; round++) {
                injectFaults(writer, writes);
            }
            toMillis = archive.awaitNow();
            assertThat(archive.run("verify").output()).as("%s", archive).endsWith("is intact");
            assertThat(archive.run("remove", "--yes").output()).contains("may still be in use");
        }
        assertThat(archive.report().windows()).as("%s", archive).hasSize(1);
        assertThat(archive.report().losses()).as("%s", archive).isEmpty();
        set.nodePids().forEach(UnixSignal.STOP::to);
        archive.kill();

        long worstMillis = 0;
        for (int i = 0; i < targets; i++) {
            long millis = random.nextLong(fromMillis, toMillis);
            RestoredData data = archive.restore(TestArchive.time(millis));
            String inRedis = data.inRedis(LocalArchiveIT::digest);
            int length = data.inDataNode(node -> {
                assertThat(digest(node)).isEqualTo(inRedis);
                return NumberedWriter.prefixLength(node);
            });
            worstMillis = Math.max(worstMillis, writer.verify(length, millis));
        }
        set.nodePids().forEach(UnixSignal.CONT::to);
        System.out.printf(
                "%d targets in %d s: at most %d ms missing%n", targets, (toMillis - fromMillis) / 1_000, worstMillis);

        assertThat(archive.run("remove", "--yes", "--set-is-deleted").exitCode())
                .isZero();
        assertThat(minio.objects()).isEmpty();
    }

    /// A failover alone, one while no archiver runs, and one while the store hangs.
    private void injectFaults(NumberedWriter writer, int writes) throws IOException {
        failOver();
        writer.awaitMore(random.nextInt(writes));
        archive.kill();
        writer.awaitMore(writes);
        failOver();
        archive.start("--interval-seconds=1");
        archive.awaitNow();

        UnixSignal.STOP.to(minio.process().pid());
        writer.awaitMore(writes);
        failOver();
        archive.kill();
        archive.start("--interval-seconds=1");
        writer.awaitMore(writes);
        UnixSignal.CONT.to(minio.process().pid());
    }

    private void failOver() throws IOException {
        long epoch = set.awaitHealthy(NODES).status().masterEpoch();
        UnixSignal.KILL.to(set.pidOf(set.master()));
        set.awaitThat("a later master", () -> set.status().masterEpoch() > epoch);
    }

    private static String digest(NodeConnection server) throws IOException {
        String digest = TestNodeClient.ask(server, "DEBUG", "DIGEST");
        assertThat(digest).matches("(?!0+$)[0-9a-f]{40}");
        return digest;
    }

    /// The kill comes just before an upload, when the most is at stake.
    @Test
    @Tag("long")
    void losing_the_whole_cluster_loses_at_most_fifteen_seconds_with_default_settings() throws IOException {
        NumberedWriter writer = new NumberedWriter(set.port());
        long lostAtMillis;
        try (writer) {
            archive.start();
            archive.awaitNow();
            long uploadedMillis = archive.report().windows().getLast().toMillis();
            await().atMost(RunningSet.TIMEOUT).until(() -> System.currentTimeMillis() > uploadedMillis + 9_800);
            archive.kill();
            lostAtMillis = System.currentTimeMillis();
            UnixSignal.KILL.to(-set.pid());
        }

        long lostMillis =
                writer.missingMillis(archive.restore().inDataNode(NumberedWriter::prefixLength), lostAtMillis);
        System.out.printf("lost %d ms of writes%n", lostMillis);
        assertThat(lostMillis).isLessThanOrEqualTo(15_000);
    }
}
