package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RestoreTestResult;
import io.redisreplicaset.operator.api.RestoreTestRun;
import io.redisreplicaset.operator.api.RestoreTestStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.SetStatus;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.transfer.TestKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Restore tests with a real API server, real data nodes and a real archiver. The Jobs' containers run their real
/// commands, in a namespace that enforces the `restricted` Pod Security Standard.
final class RestoreTestIT {
    private static final String STORE = "store: {claimName: backups}";
    private static final String NEVER = "schedule: '0 0 29 2 *'";
    private static final String PATIENT = "failover: {detectionTimeoutMillis: 30000, isolationTimeoutMillis: 200}";
    private static final String GENUINE = "genuine";
    private static final String FORGED = "forgery";
    private static final long CRC64_JONES = 0x95AC9329AC4BC9B5L;

    /// Nine keys: every type, a collection of many strides, and a key and a field that expire before any test.
    private static final String FILL = """
        for i = 1, 20000 do redis.call('sadd', 'large', i .. 'x') end
        redis.call('set', 'string', ARGV[1])
        redis.call('set', 'expired', 'x', 'px', 50)
        redis.call('hset', 'hash', 'a', 1, 'b', 2)
        redis.call('hpexpire', 'hash', 50, 'fields', 1, 'a')
        redis.call('rpush', 'list', 1, 2)
        redis.call('zadd', 'zset', 1.5, 'a')
        redis.call('xadd', 'stream', '*', 'a', 1)
        redis.call('xgroup', 'create', 'stream', 'group', 0)
        redis.call('xreadgroup', 'group', 'group', 'alice', 'streams', 'stream', '>')
        redis.call('select', 20)
        redis.call('set', 'elsewhere', 3)
        return redis.call('set', 'ttl', 'x', 'ex', 86400)\
        """;

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    @TempDir
    private Path directory;

    private OperatedNamespace here;
    private OperatedSet cache;

    @BeforeEach
    void openNamespace() throws IOException {
        CommittedCrd.applySharded(SERVER.client());
        here = OperatedNamespace.open(
                SERVER.client(), "tested-" + Integer.toHexString(directory.hashCode()), directory);
        cache = here.set();
        SERVER.client()
                .namespaces()
                .withName(cache.namespace())
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"labels\": {\"pod-security.kubernetes.io/enforce\": \"restricted\"}}}");
    }

    @AfterEach
    void closeNamespace() throws IOException {
        here.close();
    }

    @Test
    void a_backup_passes_across_an_operator_restart_and_fails_once_a_value_is_forged() throws Exception {
        create("restoreTest: {" + NEVER + "}");
        fill();
        assertThat(condition(cache.status()).status()).isEqualTo(ConditionStatus.UNKNOWN);
        assertThat(condition(cache.status()).message()).endsWith("no completed backup in spec.backup.store");

        cache.patch("{backup: {" + NEVER + "}}");
        await().atMost(OperatedSet.TIMEOUT).until(this::jobs, jobs -> !jobs.isEmpty());
        here.kubelet().transfers().runJobs();
        await().atMost(OperatedSet.TIMEOUT).until(this::testJobs, jobs -> jobs.size() == 1);
        assertIsolated(testJobs().getFirst().getSpec().getTemplate());
        here.operator().close();
        here.kubelet().transfers().runJobs();
        try (OperatorProcess _ =
                OperatedNamespace.startOperator(SERVER.client(), cache.namespace(), UnaryOperator.identity())) {
            RestoreTestRun passed = awaitResult(cache::status, RestoreTestResult.PASSED);
            assertThat(passed.message()).endsWith("9 keys, compared by KeyCount, SnapshotDigest");
            assertThat(condition(cache.status()).holds()).isTrue();
            await().atMost(OperatedSet.TIMEOUT).until(this::testJobs, List::isEmpty);

            forgeBackup();
            cache.annotate("restore-test", "again");
            assertThat(awaitResult(cache::status, RestoreTestResult.FAILED).message())
                    .contains("differs from what was recorded of its snapshot: expected 9 keys with the digest");
            assertThat(condition(cache.status()).reason()).isEqualTo("RestoreTestFailed");
            await().atMost(OperatedSet.TIMEOUT)
                    .untilAsserted(() -> assertThat(cache.reasons())
                            .contains("RestoreTestStarted", "RestoreTestPassed", "RestoreTestFailed"));

            await().atMost(OperatedSet.TIMEOUT).until(this::testJobs, List::isEmpty);
            cache.annotate("restore-test", "abandoned");
            await().atMost(OperatedSet.TIMEOUT).until(this::testJobs, jobs -> jobs.size() == 1);
            cache.patch("{backup: {restoreTest: null}}");
            await().atMost(OperatedSet.TIMEOUT).until(() -> cache.status().restoreTest() == null);
            assertThat(testJobs()).isEmpty();
            assertThat(cache.status().condition(ConditionType.RESTORE_TESTED)).isEmpty();
        }
    }

    @Test
    @Tag("long")
    void an_archive_is_compared_with_its_master_and_fails_once_a_logged_write_is_forged() throws Exception {
        try (FakeClusterServices _ = new FakeClusterServices(here, directory)) {
            create("archive: {intervalSeconds: 1}, restoreTest: {}");
            await().atMost(OperatedSet.TIMEOUT).until(() -> cache.status().holds(ConditionType.ARCHIVING));
            fill();

            cache.annotate("restore-test", "1");
            assertThat(awaitResult(cache::status, RestoreTestResult.PASSED).message())
                    .endsWith("9 keys, compared by KeyCount, SnapshotDigest, LogDigest");

            forgeSegments();
            cache.annotate("restore-test", "2");
            assertThat(awaitResult(cache::status, RestoreTestResult.FAILED).message())
                    .contains("differs from what was recorded of the master after the log");
        }
    }

    @Test
    @Tag("long")
    void encrypted_shards_fail_by_name_without_the_key_and_pass_with_it_from_either_source() throws Exception {
        TestKey key = TestKey.generate();
        here.createSecret("age", Map.of("key.txt", key.fileText()));
        try (FakeClusterServices _ = new FakeClusterServices(here, directory)) {
            OperatedShardedSet orders = new OperatedShardedSet(here, "orders");
            orders.create("{shards: 2, spreadMasters: false, template: {replicas: 1, " + PATIENT + "}}");
            orders.awaitRunning(2);
            orders.call("SET", "bar", "1");
            orders.call("SET", "foo", "2");

            orders.merge("spec: {backup: {" + STORE + ", " + NEVER + ", archive: {intervalSeconds: 1}, encryption:"
                    + " {recipients: [" + key.publicKey() + "]}, restoreTest: {source: Backup, " + NEVER + "}}}");
            assertThat(awaitResult(orders::status, RestoreTestResult.FAILED).message())
                    .contains("in shard 0", key.publicKey(), "spec.backup.restoreTest.decryption");

            orders.merge("metadata: {annotations: {redisreplicaset.io/restore-test: a}}\n"
                    + "spec: {backup: {restoreTest: {decryption: {secretName: age}}}}");
            assertThat(awaitResult(orders::status, RestoreTestResult.PASSED).message())
                    .endsWith("2 keys, compared by KeyCount, SnapshotDigest");

            orders.merge("metadata: {annotations: {redisreplicaset.io/restore-test: b}}\n"
                    + "spec: {backup: {restoreTest: {source: Archive, parallelism: 2}}}");
            await().atMost(OperatedSet.TIMEOUT)
                    .untilAsserted(() -> assertThat(last(orders.status()).message())
                            .startsWith("Restored the archive at ")
                            .endsWith("2 keys, compared by KeyCount, SnapshotDigest, LogDigest"));
            await().atMost(OperatedSet.TIMEOUT).until(() -> orders.status().holds(ConditionType.RESTORE_TESTED));
            assertThat(orders.status().holds(ConditionType.OBSTRUCTED)).isFalse();
        }
    }

    private void create(String policy) {
        cache.create("{replicas: 1, config: {databases: '32', enable-debug-command: 'yes'}, " + PATIENT + ", backup: {"
                + STORE + ", " + policy + "}}");
        cache.awaitRunning();
    }

    private void fill() throws IOException {
        assertThat(here.call("cache-0", "DEBUG", "SET-ACTIVE-EXPIRE", "0")).isEqualTo("OK");
        assertThat(here.call("cache-0", "EVAL", FILL, "0", GENUINE)).isEqualTo("OK");
        here.call("cache-0", "FUNCTION", "LOAD", "#!lua name=lib\nredis.register_function('f', function() end)");
    }

    private static void assertIsolated(PodTemplateSpec pod) {
        assertThat(pod.getMetadata().getLabels()).doesNotContainKeys(Labels.SET, Labels.ROLE, Labels.SHARDED_SET);
        assertThat(pod.getSpec().getVolumes()).allMatch(volume -> volume.getSecret() == null);
        Container download = pod.getSpec().getInitContainers().getFirst();
        assertThat(download.getVolumeMounts())
                .filteredOn(mount -> !mount.getName().equals("data"))
                .singleElement()
                .matches(store -> store.getReadOnly());
        assertThat(pod.getSpec().getContainers().getFirst().getImage()).isEqualTo("node:1");
    }

    private RestoreTestRun awaitResult(Supplier<SetStatus> status, RestoreTestResult result) {
        await().atMost(OperatedSet.TIMEOUT).untilAsserted(() -> {
            here.kubelet().transfers().runJobs();
            RestoreTestStatus tests = status.get().restoreTest();
            assertThat(tests).extracting("last.result").as("%s", tests).isEqualTo(result);
        });
        return last(status.get());
    }

    private static RestoreTestRun last(SetStatus status) {
        return Objects.requireNonNull(
                Objects.requireNonNull(status.restoreTest()).last());
    }

    private static SetCondition condition(SetStatus status) {
        return status.condition(ConditionType.RESTORE_TESTED).orElseThrow();
    }

    private List<Job> jobs() {
        return SERVER.client()
                .batch()
                .v1()
                .jobs()
                .inNamespace(cache.namespace())
                .list()
                .getItems();
    }

    private List<Job> testJobs() {
        return jobs().stream()
                .filter(job -> job.getMetadata().getName().contains("-restore-test-"))
                .toList();
    }

    /// Changes a value, and corrects the RDB's CRC and the backup's SHA-256.
    private void forgeBackup() throws IOException, NoSuchAlgorithmException {
        var backups = SERVER.client().resources(RedisReplicaSetBackup.class).inNamespace(cache.namespace());
        RedisReplicaSetBackup backup = backups.list().getItems().getFirst();
        String path = Objects.requireNonNull(backup.getStatus().path());
        Path file = here.kubelet().transfers().store().resolve(path);
        byte[] rdb = forged(Files.readAllBytes(file));
        long crc = 0;
        for (int at = 0; at < rdb.length - Long.BYTES; at++) {
            crc ^= Byte.toUnsignedLong(rdb[at]);
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                crc = (crc >>> 1) ^ ((crc & 1) * CRC64_JONES);
            }
        }
        ByteBuffer.wrap(rdb).order(ByteOrder.LITTLE_ENDIAN).putLong(rdb.length - Long.BYTES, crc);
        Files.write(file, rdb);
        backup.setStatus(backup.getStatus().withFile(path, rdb.length, sha256(rdb)));
        backups.resource(backup).updateStatus();
    }

    /// Changes a value in the log, and corrects the checksum in the segment's name.
    private void forgeSegments() throws IOException, NoSuchAlgorithmException {
        List<Path> segments;
        try (Stream<Path> files = Files.walk(here.kubelet().transfers().store())) {
            segments = files.filter(file -> file.toString().endsWith(".gz")).toList();
        }
        for (Path segment : segments) {
            byte[] content;
            try (InputStream in = new GZIPInputStream(Files.newInputStream(segment))) {
                content = in.readAllBytes();
            }
            if (new String(content, StandardCharsets.ISO_8859_1).contains(GENUINE)) {
                ByteArrayOutputStream zipped = new ByteArrayOutputStream();
                try (OutputStream out = new GZIPOutputStream(zipped)) {
                    out.write(forged(content));
                }
                String sum = sha256(zipped.toByteArray()).substring(0, 16);
                Files.delete(segment);
                Files.write(
                        Path.of(segment.toString().replaceFirst("\\p{XDigit}{16}\\.gz$", sum + ".gz")),
                        zipped.toByteArray());
            }
        }
    }

    private static byte[] forged(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1)
                .replace(GENUINE, FORGED)
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    private static String sha256(byte[] bytes) throws NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    }
}
