package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.redisreplicaset.operator.Minio;
import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.SetCondition;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Continuous archiving and point-in-time recovery under a real kubelet, with MinIO.
final class ArchiveE2E {
    @RegisterExtension
    static final KubernetesCluster CLUSTER = KubernetesCluster.withShortLivedNodes();

    private static Minio minio;

    @BeforeAll
    static void startStore(@TempDir Path directory) throws IOException {
        CLUSTER.requireDevelopmentCluster();
        minio = Minio.start(directory, CLUSTER.client().getMasterUrl().getHost());
    }

    @AfterAll
    static void stopStore() {
        Optional.ofNullable(minio).ifPresent(Minio::close);
    }

    @AfterEach
    void deleteSets() throws IOException, InterruptedException {
        CLUSTER.kubectl("delete", "rrsharded,rrs,secrets", "--all", "--wait=false");
    }

    @Test
    void the_guide_undoes_a_flushall(@TempDir Path directory) throws IOException, InterruptedException {
        Guide guide = new Guide("docs/undo-flushall.md", CLUSTER, directory)
                .withPlugin()
                .with("BUCKET", Minio.BUCKET)
                .with("ENDPOINT", minio.endpoint());
        Minio.KEYS.forEach(guide::with);

        assertThat(guide.run())
                .containsSubsequence(
                        "just before the FLUSHALL",
                        "Restored 1 key into carts",
                        "two apples",
                        "a pear",
                        "carts is restored in place",
                        "To go back: ")
                .endsWith("cart:1");
        assertThat(CLUSTER.kubectl("get", "rrs", "--output=name")).doesNotContain("-tmp-");
        CLUSTER.set("carts").awaitReasons("CutoverCompleted");
        assertThat(CLUSTER.set("carts").pods())
                .allSatisfy(pod -> assertThat(pod.getSpec().toString()).doesNotContain("backup-keys"));
        assertThat(CLUSTER.operator().metric("rrs_operator_set_archive_current"))
                .isOne();
    }

    @Test
    @Tag("long")
    void a_restore_test_passes_on_an_ephemeral_volume_and_leaves_nothing_behind()
            throws IOException, InterruptedException {
        applyKeys(Minio.KEYS);
        UserSet set = CLUSTER.set("tested")
                .apply("{replicas: 1, tls: {}, networkPolicy: {enabled: true}, persistence: {enabled: true, size: 1Gi},"
                        + " backup: {archive: {intervalSeconds: 2}, restoreTest: {}, " + store() + "}}");
        await().atMost(UserSet.TIMEOUT).until(() -> set.status().holds(ConditionType.ARCHIVING));
        CLUSTER.plugin("cli", "tested", "SET", "balance", "1");

        CLUSTER.kubectl("annotate", "rrs", "tested", "redisreplicaset.io/restore-test=1");
        await().atMost(UserSet.TIMEOUT)
                .untilAsserted(() -> assertThat(CLUSTER.plugin("status", "tested"))
                        .contains("1 keys, compared by KeyCount, SnapshotDigest, LogDigest"));

        await().atMost(UserSet.TIMEOUT)
                .until(() -> CLUSTER.kubectl("get", "jobs,pods,pvc"), left -> !left.contains("-restore-test-"));
    }

    @Test
    @Tag("long")
    void an_archive_survives_its_archiver_and_outlives_its_set(@TempDir Path directory)
            throws IOException, InterruptedException {
        UserSet set = CLUSTER.set("ledger")
                .apply("{replicas: 2, tls: {}, networkPolicy: {enabled: true}, persistence: {enabled: true, size:"
                        + " 1Gi}, "
                        + backup() + "}");
        await().atMost(UserSet.TIMEOUT).until(() -> archiving(set).contains("AWS_ACCESS_KEY_ID"));
        applyKeys(Map.of("AWS_ACCESS_KEY_ID", "tester", "AWS_SECRET_ACCESS_KEY", "revoked"));
        await().atMost(UserSet.TIMEOUT)
                .until(() -> CLUSTER.kubectl(
                                "get", "pod", "ledger-archiver", "--output=jsonpath={.metadata.annotations}")
                        .contains("redisreplicaset.io/secrets-refreshed"));
        applyKeys(Minio.KEYS);
        await().atMost(UserSet.TIMEOUT).until(() -> set.status().holds(ConditionType.ARCHIVING));
        CLUSTER.plugin("cli", "ledger", "SET", "balance", "1");
        Instant first = Instant.now().plusMillis(200);

        set.patch("{\"paused\": true}").awaitReasons("Paused");
        CLUSTER.kubectl("delete", "pod", "ledger-archiver", "--grace-period=0", "--force");
        await().atMost(UserSet.TIMEOUT).until(() -> archiving(set).endsWith("while the set is paused or invalid"));
        set.patch("{\"paused\": false}").awaitRunning(2);
        CLUSTER.signal(CLUSTER.namespace(), set.master(), "KILL");
        set.awaitReasons("FailoverCompleted");
        CLUSTER.plugin("restart", "ledger");
        CLUSTER.plugin("cli", "ledger", "SET", "balance", "2");
        awaitArchivedNow(() -> set.status().archive());
        set.patch("{\"hibernated\": true}");
        await().atMost(UserSet.TIMEOUT).until(() -> archiving(set).endsWith("the set is hibernated"));
        await().atMost(UserSet.TIMEOUT).until(() -> CLUSTER.kubectl("get", "pods"), pods -> !pods.contains("ledger-"));
        set.resource().delete();

        UserSet early = CLUSTER.set("early")
                .apply("{replicas: 1, " + bootstrap("ledger", "{time: '2020-01-01 12:00 Europe/Berlin'}") + "}");
        UserSet latest = CLUSTER.set("latest").apply("{replicas: 1, " + bootstrap("ledger", "{latest: true}") + "}");
        await().atMost(UserSet.TIMEOUT)
                .untilAsserted(() -> assertThat(early.status()
                                .condition(ConditionType.RESTORED)
                                .map(SetCondition::message)
                                .orElse(""))
                        .contains("2020-01-01T11:00:00Z is before the beginning of the archive. The nearest"
                                + " valid time is"));
        Path bundle = directory.resolve("bundle.zip");
        CLUSTER.plugin("support-bundle", "early", "-o", bundle.toString());
        try (FileSystem zip = FileSystems.newFileSystem(bundle)) {
            assertThat(zip.getPath("nodes/early-0.transfer.log")).exists();
        }
        early.apply("{replicas: 1, " + bootstrap("ledger", "{time: '" + first + "'}") + "}")
                .awaitRunning(1);
        latest.awaitRunning(1);
        assertThat(CLUSTER.plugin("cli", "early", "GET", "balance")).isEqualTo("1");
        assertThat(CLUSTER.plugin("cli", "latest", "GET", "balance")).isEqualTo("2");
    }

    @Test
    @Tag("long")
    void a_sharded_set_is_restored_to_a_cut_after_a_resharding() throws IOException, InterruptedException {
        applyKeys(Minio.KEYS);
        applySharded("orders", 1, backup());
        CLUSTER.kubectl("wait", "rrsharded/orders", "--for=condition=Archiving", "--timeout=5m");
        CLUSTER.plugin("cli", "orders", "SET", "bar", "1");
        CLUSTER.plugin("cli", "orders", "SET", "foo", "2");
        applySharded("orders", 2, backup());
        awaitServing("orders", 2);
        awaitArchivedNow(() -> sharded("orders").getStatus().archive());

        applySharded("copy", 1, bootstrap("orders", "{latest: true}"));

        awaitServing("copy", 1);
        assertThat(CLUSTER.plugin("cli", "copy", "GET", "bar")).matches("(?s)(.*\n)?1");
        assertThat(CLUSTER.plugin("cli", "copy", "GET", "foo")).matches("(?s)(.*\n)?2");
        assertThat(CLUSTER.plugin("archive", "orders")).contains("RESTORABLE FROM");

        CLUSTER.kubectl("patch", "rrsharded/orders", "--type=merge", "--patch=spec: {backup: null}");
        await().atMost(UserSet.TIMEOUT)
                .until(() -> sharded("orders").getStatus().archive() == null);
        assertThat(CLUSTER.kubectl("get", "pods")).doesNotContain("orders-archiver");
    }

    @Test
    @Tag("long")
    void one_manifest_survives_two_disasters_and_an_emptied_set_names_the_time_to_restore()
            throws IOException, InterruptedException {
        applyKeys(Minio.KEYS);
        UserSet set = CLUSTER.set("stock").apply("{replicas: 1, " + backup() + "}");
        for (int disasters = 1; disasters <= 2; disasters++) {
            set.awaitRunning(1);
            CLUSTER.plugin("cli", "stock", "INCR", "disasters");
            CLUSTER.kubectl("wait", "rrs/stock", "--for=condition=Archiving", "--timeout=5m");
            awaitArchivedNow(() -> set.status().archive());
            CLUSTER.kubectl("delete", "rrs/stock", "--cascade=foreground");
            set.apply("{replicas: 1, " + backup() + ", " + bootstrap("stock", "{latest: true}") + "}");
        }
        set.awaitRunning(1);
        assertThat(CLUSTER.plugin("cli", "stock", "GET", "disasters")).isEqualTo("2");

        CLUSTER.kubectl("wait", "rrs/stock", "--for=condition=Archiving", "--timeout=5m");
        CLUSTER.kubectl("delete", "pod", "stock-0");
        set.awaitReasons("DataLost", "LossArchived");
        String printed = CLUSTER.plugin("archive", "stock");
        CLUSTER.client()
                .resource(printed.substring(printed.indexOf("apiVersion")))
                .create();

        CLUSTER.set("stock-restored").awaitRunning(1);
        assertThat(CLUSTER.plugin("cli", "stock-restored", "GET", "disasters")).isEqualTo("2");
    }

    private static void awaitArchivedNow(Supplier<ArchiveStatus> archive) {
        Instant now = Instant.now();
        await().atMost(UserSet.TIMEOUT)
                .until(() -> archive.get().end().filter(now::isBefore).isPresent());
    }

    private static String archiving(UserSet set) {
        return set.status()
                .condition(ConditionType.ARCHIVING)
                .map(SetCondition::message)
                .orElse("");
    }

    private static void awaitServing(String name, int shards) {
        await().atMost(UserSet.TIMEOUT)
                .untilAsserted(() -> assertThat(sharded(name).getStatus().phaseReason())
                        .matches(shards + " shards? serves? all slots"));
    }

    private static RedisShardedSet sharded(String name) {
        return CLUSTER.client()
                .resources(RedisShardedSet.class)
                .inNamespace(CLUSTER.namespace())
                .withName(name)
                .get();
    }

    private static void applySharded(String name, int shards, String more) {
        CLUSTER.client()
                .resource("""
                    apiVersion: redisreplicaset.io/v1alpha1
                    kind: RedisShardedSet
                    metadata: {name: %s}
                    spec: {shards: %d, template: {replicas: 1}, %s}
                    """.formatted(name, shards, more))
                .inNamespace(CLUSTER.namespace())
                .serverSideApply();
    }

    private static void applyKeys(Map<String, String> keys) {
        CLUSTER.client()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName("keys")
                        .endMetadata()
                        .withStringData(keys)
                        .build())
                .inNamespace(CLUSTER.namespace())
                .serverSideApply();
    }

    private static String store() {
        return "store: {s3: {bucket: " + Minio.BUCKET + ", endpoint: '" + minio.endpoint() + "', secretName: keys}}";
    }

    private static String backup() {
        return "backup: {archive: {intervalSeconds: 2}, " + store() + "}";
    }

    private static String bootstrap(String set, String until) {
        return "bootstrap: {fromArchive: {" + store() + ", path: " + CLUSTER.namespace() + "/" + set + ", until: "
                + until + "}}";
    }
}
