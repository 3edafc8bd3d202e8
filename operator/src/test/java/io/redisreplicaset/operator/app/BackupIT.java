package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.Minio;
import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.desired.NodePorts;
import io.redisreplicaset.operator.desired.NodeSecret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/// Backup and restore with a real API server, real data nodes and a real S3 server.
final class BackupIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    @TempDir
    private Path directory;

    private final OperatedSet original = new OperatedSet(SERVER.client(), "original");
    private final OperatedSet copy = new OperatedSet(SERVER.client(), "copy");

    @Test
    void a_backup_survives_a_master_failure_and_restores_into_a_new_set() throws IOException {
        CommittedCrd.apply(SERVER.client(), CommittedCrd.read());
        try (Minio s3 = Minio.start(directory);
                OperatorProcess _ = operator("one")) {
            String store = "{s3: {bucket: backups, prefix: prod, secretName: keys, endpoint: '" + s3.endpoint() + "'}}";
            String digest;
            BackupStatus backup;
            try (FakeKubelet kubelet = kubelet(original)) {
                original.create("{replicas: 2}");
                original.awaitRunning();
                digest = fill();
                backup = backUpTwice(kubelet, store);
                original.patch("{paused: true}");
            }
            assertThat(s3.objects()).containsExactlyInAnyOrder(backup.path(), backup.path() + ".sha256");

            try (FakeKubelet kubelet = kubelet(copy)) {
                restore(store, backup);
                assertThat(digests(copy)).containsExactly(digest, digest);

                // The node has saved nothing, so it restarts from the backup and must still do a full sync.
                kubelet.kill("cache-0");
                await().atMost(TIMEOUT).until(() -> copy.reasons().contains("NodeRestarted"));
                copy.awaitRunning();
                await().atMost(TIMEOUT)
                        .ignoreExceptions()
                        .until(() -> digests(copy).equals(List.of(digest, digest)));
            }
        }
    }

    /// Takes two backups with two operators running and a retention of one backup.
    private BackupStatus backUpTwice(FakeKubelet kubelet, String store) throws IOException {
        try (OperatorProcess _ = operator("two")) {
            original.patch("{backup: {schedule: '0 0 29 2 *', keep: 1, store: " + store + "}}");
            await().atMost(TIMEOUT).until(() -> {
                kubelet.transfers().runJobs();
                return condition(original, ConditionType.BACKED_UP).startsWith("TRUE BackupCompleted");
            });
            RedisReplicaSetBackup old = backups().getFirst();
            assertThat(old.getStatus().node()).isNotEqualTo(original.master());

            ObjectMeta later = old.getMetadata()
                    .edit()
                    .withName("later")
                    .withResourceVersion(null)
                    .withUid(null)
                    .build();
            SERVER.client().resource(RedisReplicaSetBackup.of(later, "cache")).create();
            await().atMost(TIMEOUT).until(() -> hasJob("later-"));
            kubelet.kill(original.master());
        }
        await().atMost(TIMEOUT).until(() -> {
            kubelet.transfers().runJobs();
            return backups().size() == 1;
        });
        BackupStatus status = backups().getFirst().getStatus();
        assertThat(status.phase()).isEqualTo(BackupPhase.COMPLETED);
        assertThat(status.attempts()).isGreaterThan(1);
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(original.reasons()).contains("BackupStarted", "BackupInterrupted", "BackupRemoved"));
        return status;
    }

    /// Restores the backup, after a first attempt with a wrong checksum.
    private void restore(String store, BackupStatus backup) {
        copy.create("{replicas: 2, bootstrap: {fromBackup: {store: " + store + ", path: " + backup.path() + ", sha256: "
                + "a".repeat(64) + "}}}");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(condition(copy, ConditionType.RESTORED))
                        .startsWith("FALSE RestoreBlocked")
                        .contains("is damaged"));
        assertThat(copy.status().master()).isNull();

        copy.patch("{bootstrap: {fromBackup: {sha256: null}}}");

        copy.awaitRunning();
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(condition(copy, ConditionType.RESTORED)).startsWith("TRUE"));
        assertThat(copy.warnings()).noneMatch(warning -> warning.startsWith("NodeFailed of " + copy.name()));
        assertThat(condition(copy, ConditionType.RESTORED))
                .contains("Restored from the backup " + backup.path() + " as of ")
                .endsWith("with 1001 keys.");
    }

    private String fill() {
        try (Jedis master = connect(original, original.master())) {
            master.eval("for i = 1, 1000 do redis.call('set', i, i) redis.call('zadd', 'z', i, i) end");
            master.expire("1", 3_600);
            return digest(master);
        }
    }

    private List<String> digests(OperatedSet set) {
        List<String> digests = new ArrayList<>();
        for (DataNodeStatus node : set.status().nodes()) {
            try (Jedis each = connect(set, node.name())) {
                digests.add(digest(each));
            }
        }
        return digests;
    }

    private static String digest(Jedis node) {
        byte[] reply = (byte[]) node.sendCommand(() -> "DEBUG".getBytes(StandardCharsets.UTF_8), "DIGEST");
        return new String(reply, StandardCharsets.UTF_8);
    }

    private static Jedis connect(OperatedSet set, String node) {
        Pod pod =
                set.client().pods().inNamespace(set.namespace()).withName(node).require();
        Secret secret = set.client()
                .secrets()
                .inNamespace(set.namespace())
                .withName("cache-auth")
                .require();
        return new Jedis(
                new HostAndPort(pod.getStatus().getPodIP(), NodePorts.REDIS),
                DefaultJedisClientConfig.builder()
                        .password(NodeSecret.password(secret, "password").orElseThrow())
                        .timeoutMillis((int) TIMEOUT.toMillis())
                        .build());
    }

    private static String condition(OperatedSet set, ConditionType type) {
        return set.status().conditions().stream()
                .filter(each -> each.type() == type)
                .map(each -> each.status() + " " + each.reason() + " " + each.message())
                .collect(Collectors.joining());
    }

    private List<RedisReplicaSetBackup> backups() {
        return SERVER.client()
                .resources(RedisReplicaSetBackup.class)
                .inNamespace(original.namespace())
                .list()
                .getItems();
    }

    private boolean hasJob(String prefix) {
        return SERVER.client().batch().v1().jobs().inNamespace(original.namespace()).list().getItems().stream()
                .anyMatch(job -> job.getMetadata().getName().startsWith(prefix));
    }

    private FakeKubelet kubelet(OperatedSet set) throws IOException {
        set.client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(set.namespace())
                        .endMetadata()
                        .build())
                .create();
        set.client()
                .resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName("keys")
                        .withNamespace(set.namespace())
                        .endMetadata()
                        .withStringData(Minio.KEYS)
                        .build())
                .create();
        return new FakeKubelet(
                set.client(),
                set.namespace(),
                RealNode.PROGRAM,
                Files.createDirectory(directory.resolve(set.namespace())));
    }

    private OperatorProcess operator(String pod) throws IOException {
        KubernetesClient own = new KubernetesClientBuilder()
                .withConfig(SERVER.client().getConfiguration())
                .withKubernetesSerialization(ClusterClient.serialization())
                .build();
        Set<String> namespaces = Set.of(original.namespace(), copy.namespace());
        OperatorProcess process = new OperatorProcess(
                new OperatorSettings(namespaces, "node:1", "operator:1", false, "lease", "default", 0), own, pod);
        process.start();
        return process;
    }
}
