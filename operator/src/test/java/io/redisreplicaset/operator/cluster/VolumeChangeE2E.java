package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodePods;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.desired.NodeVolumes;
import io.redisreplicaset.operator.desired.PvcRequest;
import io.redisreplicaset.operator.desired.ShardRollout;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/// Adds, moves and shrinks volumes and changes the password Secret under a writer, and kills the operator during each.
@Isolated
final class VolumeChangeE2E {
    @RegisterExtension
    static final KubernetesCluster CLUSTER = KubernetesCluster.withShortLivedNodes();

    private static final String OTHER_CLASS = "volume-change";
    private static final String QUICK = "terminationGracePeriodSeconds: 10";
    private static final String NEW_PASSWORD = "from the new Secret";
    private static final Duration PACE = Duration.ofMillis(20);
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @BeforeAll
    static void createClassAndSecret() throws IOException, InterruptedException {
        CLUSTER.requireDevelopmentCluster();
        var classes = CLUSTER.client().storage().v1().storageClasses();
        StorageClass other = classes.withName("standard")
                .require()
                .edit()
                .withNewMetadata()
                .withName(OTHER_CLASS)
                .endMetadata()
                .build();
        classes.resource(other).serverSideApply();
        CLUSTER.kubectl("create", "secret", "generic", "mine", "--from-literal=password=" + NEW_PASSWORD);
    }

    @AfterAll
    static void deleteClass() {
        CLUSTER.client().storage().v1().storageClasses().withName(OTHER_CLASS).delete();
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void volumes_and_the_password_secret_change_without_a_lost_write() throws IOException, InterruptedException {
        UserSet ledger = CLUSTER.set("ledger").apply("{replicas: 3, durability: Quorum, " + QUICK + "}");
        UserSet single = CLUSTER.set("single").apply("{replicas: 1, " + QUICK + "}");
        List<UserSet> sets = List.of(ledger.awaitRunning(3), single.awaitRunning(1));
        List<HostAndPort> addresses = sets.stream().map(UserSet::masterAddress).toList();

        try (PacedWriter first = ledger.writer().pacedAt(PACE).warmedUp();
                PacedWriter second = single.writer().pacedAt(PACE).warmedUp()) {
            change(sets, "persistence: {enabled: true, size: 2Gi}");
            sets.forEach(set -> assertVolumes(set, "standard", "2Gi"));

            change(sets, "persistence: {storageClassName: " + OTHER_CLASS + "}");
            sets.forEach(set -> assertVolumes(set, OTHER_CLASS, "2Gi"));
            awaitPvcs(ledger, 6);
            awaitPvcs(single, 4);

            change(sets, "persistence: {size: 1Gi, replacedVolumePolicy: Delete}");
            sets.forEach(set -> assertVolumes(set, OTHER_CLASS, "1Gi"));
            awaitPvcs(ledger, 3);
            awaitPvcs(single, 1);

            change(sets, "auth: {secretRef: {name: mine}}");

            for (PacedWriter writer : List.of(first, second)) {
                writer.awaitWrite();
                System.out.println(writer.acknowledgedCount() + " writes, " + writer.reconnects()
                        + " lost connections, longest pause " + writer.takeLongestGap());
                assertThat(writer.lost()).isEmpty();
            }
        }
        assertThat(sets).map(UserSet::masterAddress).isEqualTo(addresses);
        sets.forEach(VolumeChangeE2E::assertPassword);
        for (UserSet set : sets) {
            assertThat(set.reasons())
                    .contains("VolumeAdding", "VolumeChanging", "OldVolumeKept", "OldVolumeDeleted")
                    .doesNotContain("FailoverStarted", "DataLost", "ReplicatedDataLost", "RollingUpdateHalted");
        }
    }

    @Test
    @Tag("long")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void each_mistake_halts_the_change_and_can_be_corrected() throws IOException, InterruptedException {
        for (int replicas : List.of(1, 2)) {
            UserSet set = CLUSTER.set("typos" + replicas)
                    .apply("{replicas: " + replicas + ", " + QUICK + "}")
                    .awaitRunning(replicas);
            try (PacedWriter writer = set.writer().pacedAt(PACE).warmedUp()) {
                List<String> pods = set.podUids();
                patch(set, "auth: {secretRef: {name: missing}}");
                awaitEvent(set, "RollingUpdateHalted", "expected a Secret missing");
                patch(set, "auth: null, persistence: {enabled: true, size: 10Ki}");
                awaitEvent(set, "RollingUpdateHalted", "a volume of 10Ki can save 0 MiB");
                assertThat(set.podUids()).isEqualTo(pods);

                patch(set, "persistence: {size: 1Gi, storageClassName: missing}");
                awaitPvcs(set, 1);
                patch(set, "persistence: null");
                awaitSettled(set);
                awaitPvcs(set, 0);

                patch(set, "auth: {secretRef: {name: mine}}");
                awaitSettled(set);
                assertPassword(set);

                patch(set, "persistence: {enabled: true, size: 1Gi, storageClassName: missing}");
                awaitPvcs(set, 1);
                patch(set, "persistence: {storageClassName: standard}");
                awaitSettled(set);
                assertVolumes(set, "standard", "1Gi");
                assertThatThrownBy(() -> patch(set, "persistence: null")).hasMessageContaining("switched off");

                writer.awaitWrite();
                assertThat(writer.lost()).isEmpty();
            }
            CLUSTER.kubectl("delete", "rrs", set.name());
        }
    }

    @Test
    @Tag("long")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void a_sharded_set_gets_volumes_another_class_and_another_secret() throws IOException, InterruptedException {
        CLUSTER.client()
                .resource("""
                apiVersion: redisreplicaset.io/v1alpha1
                kind: RedisShardedSet
                metadata: {name: orders}
                spec: {shards: 2, template: {replicas: 1, %s}}
                """.formatted(QUICK))
                .inNamespace(CLUSTER.namespace())
                .create();
        awaitShards(() -> {});
        // The two shards divide these keys between them.
        List<String> keys = List.of("bar", "foo");
        for (String key : keys) {
            CLUSTER.plugin("cli", "orders", "SET", key, "kept");
        }
        List<UserSet> shards = List.of(CLUSTER.set("orders-s0"), CLUSTER.set("orders-s1"));

        patchTemplate("auth: {secretRef: {name: mine}}");
        awaitShards(() -> shards.forEach(VolumeChangeE2E::assertPassword));
        patchTemplate("persistence: {enabled: true, size: 2Gi}");
        awaitShards(() -> shards.forEach(shard -> assertVolumes(shard, "standard", "2Gi")));
        patchTemplate("persistence: {size: 1Gi, storageClassName: " + OTHER_CLASS + "}");
        awaitShards(() -> shards.forEach(shard -> assertVolumes(shard, OTHER_CLASS, "1Gi")));

        for (String key : keys) {
            assertThat(CLUSTER.plugin("cli", "orders-s1", "GET", key)).isEqualTo("kept");
        }
        CLUSTER.kubectl("delete", "rrsharded", "orders");
    }

    private static void patchTemplate(String fields) throws IOException, InterruptedException {
        CLUSTER.kubectl("patch", "rrsharded", "orders", "--type=merge", "--patch=spec: {template: {" + fields + "}}");
    }

    private static void awaitShards(Runnable assertion) {
        await().atMost(TIMEOUT)
                .pollInterval(UserSet.SLOW_POLL)
                .ignoreExceptions()
                .untilAsserted(() -> {
                    RedisShardedSet set = CLUSTER.client()
                            .resources(RedisShardedSet.class)
                            .inNamespace(CLUSTER.namespace())
                            .withName("orders")
                            .require();
                    assertThat(set.getStatus().observedGeneration())
                            .isEqualTo(set.getMetadata().getGeneration());
                    assertThat(set.getStatus().phase())
                            .as("%s", set.getStatus().phaseReason())
                            .isEqualTo(Phase.RUNNING);
                    assertion.run();
                });
    }

    private static void patch(UserSet set, String fields) throws IOException, InterruptedException {
        CLUSTER.kubectl("patch", "rrs", set.name(), "--type=merge", "--patch=spec: {" + fields + "}");
    }

    /// Edits the sets, kills the leading operator once the first set has given up a pod, and waits for the end.
    private static void change(List<UserSet> sets, String fields) throws IOException, InterruptedException {
        List<String> before = sets.getFirst().podUids();
        for (UserSet set : sets) {
            patch(set, fields);
        }
        await().atMost(TIMEOUT).until(() -> !sets.getFirst().podUids().containsAll(before));
        ObjectMeta leader = CLUSTER.operator().pod().getMetadata();
        CLUSTER.signal(leader.getNamespace(), leader.getName(), "KILL");
        // A container that is killed again and again would restart with a growing backoff.
        CLUSTER.client()
                .pods()
                .inNamespace(leader.getNamespace())
                .withName(leader.getName())
                .delete();
        sets.forEach(VolumeChangeE2E::awaitSettled);
        assertThat(sets.getFirst().podUids()).doesNotContainAnyElementsOf(before);
        CLUSTER.operator().awaitAllReady();
    }

    private static void awaitSettled(UserSet set) {
        await().atMost(TIMEOUT).pollInterval(UserSet.SLOW_POLL).untilAsserted(() -> {
            RedisReplicaSet resource = set.resource().require();
            assertThat(ShardRollout.isSettled(resource))
                    .as("%s", resource.getStatus().phaseReason())
                    .isTrue();
        });
    }

    private static void awaitEvent(UserSet set, String reason, String words) {
        await().atMost(UserSet.TIMEOUT)
                .pollInterval(UserSet.SLOW_POLL)
                .untilAsserted(() -> assertThat(set.events())
                        .filteredOn(event -> event.getReason().equals(reason))
                        .anySatisfy(event -> assertThat(event.getMessage()).contains(words)));
    }

    private static List<PersistentVolumeClaim> pvcs(UserSet set) {
        return CLUSTER.client()
                .persistentVolumeClaims()
                .inNamespace(CLUSTER.namespace())
                .withLabel(Labels.SET, set.name())
                .list()
                .getItems();
    }

    private static void awaitPvcs(UserSet set, int count) {
        await().atMost(UserSet.TIMEOUT)
                .pollInterval(UserSet.SLOW_POLL)
                .untilAsserted(() -> assertThat(pvcs(set))
                        .map(pvc -> pvc.getMetadata().getName())
                        .hasSize(count));
    }

    private static void assertVolumes(UserSet set, String storageClass, String size) {
        List<String> mounted = set.pods().stream()
                .map(pod -> NodeVolumes.mountedBy(pod).orElse("an emptyDir"))
                .toList();
        assertThat(pvcs(set))
                .filteredOn(pvc -> mounted.contains(pvc.getMetadata().getName()))
                .hasSize(set.resource().require().getSpec().replicas())
                .hasSameSizeAs(mounted)
                .allSatisfy(pvc -> {
                    assertThat(pvc.getSpec().getStorageClassName()).isEqualTo(storageClass);
                    assertThat(PvcRequest.requestedBytes(pvc)).isEqualTo(PvcRequest.bytes(new Quantity(size)));
                });
    }

    private static void assertPassword(UserSet set) {
        try (Jedis client = new Jedis(set.masterAddress())) {
            assertThat(client.auth(NEW_PASSWORD)).isEqualTo("OK");
        }
        Secret published = CLUSTER.client()
                .secrets()
                .inNamespace(CLUSTER.namespace())
                .withName(Names.connectionSecret(set.name()))
                .require();
        assertThat(NodeSecret.password(published, "password")).contains(NEW_PASSWORD);
        RedisReplicaSet resource = set.resource().require();
        assertThat(set.pods()).noneMatch(pod -> NodePods.mountsOtherPassword(resource, pod));
    }
}
