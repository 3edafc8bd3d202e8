package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.UpgradeCluster.NAMESPACE;
import static io.redisreplicaset.operator.app.UpgradeCluster.THREE_NODES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.Event;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.StatusBuilder;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.kube.StatusWriter;
import io.redisreplicaset.operator.telemetry.EventRecorder;
import io.redisreplicaset.operator.telemetry.OperatorMetrics;
import io.redisreplicaset.operator.telemetry.SetEvents;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The current operator with the CRDs of earlier releases, on a real API server with real data nodes.
final class OutdatedCrdsIT {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final String SCHEMA = "/spec/versions/0/schema/openAPIV3Schema/properties";

    @TempDir
    private Path directory;

    @Test
    void sets_start_and_fail_over_with_the_crds_of_every_release() throws Exception {
        try (UpgradeCluster cluster = new UpgradeCluster(directory)) {
            cluster.applyCrds(ReleasedVersion.V0_1_0.extract("crds", directory));
            try (OperatedNamespace here = operate(cluster)) {
                OperatedSet cache = cluster.create("cache", "{" + THREE_NODES + "}");
                for (ReleasedVersion release : ReleasedVersion.values()) {
                    cluster.applyCrds(release.extract("crds", directory));
                    OperatedSet fresh = cluster.create(
                            release.name().toLowerCase(Locale.ROOT).replace("_", "-"), "{replicas: 1}");
                    UpgradeCluster.awaitRunning(fresh);
                    UpgradeCluster.awaitRunning(cache);
                    here.failOver();
                    UpgradeCluster.awaitRunning(cache);
                }
                assertThat(warnings(cluster, "cache")).singleElement().satisfies(event -> {
                    assertThat(event.getMessage()).contains("RedisReplicaSet CRD is older", "status.defaultResources");
                    assertThat(event.getSeries()).isNull();
                });
                assertThat(cache.status().defaultResources()).isNotNull();
                assertThat(cache.status().conditions()).map(SetCondition::type).contains(ConditionType.OBSTRUCTED);

                // The operator started without the CRD of backups.
                cluster.create(RedisReplicaSetBackup.class, "late", "{setName: cache, store: {claimName: backups}}");
                OperatedSet restored = cluster.create("restored", "{bootstrap: {fromBackup: {name: late}}}");
                await().atMost(OperatedSet.TIMEOUT)
                        .untilAsserted(() ->
                                assertThat(restored.status().phaseReason()).contains("Running"));
            }
        }
    }

    /// The removed fields stand for those that later releases add.
    @Test
    void a_sharded_set_starts_and_changes_with_crds_that_lack_spec_and_status_fields() throws Exception {
        Path crds = ReleasedVersion.V0_3_0.extract("crds", directory);
        removeField(crds, "redisreplicasets", "/spec", "nodeFailure");
        removeField(crds, "redisshardedsets", "/status/properties/shards/items", "master");
        try (UpgradeCluster cluster = new UpgradeCluster(directory)) {
            cluster.applyCrds(crds);
            try (OperatedNamespace here = operate(cluster)) {
                OperatedShardedSet orders = new OperatedShardedSet(here, "orders");
                cluster.create(RedisShardedSet.class, "orders", "{shards: 1, template: {replicas: 1}}");
                orders.awaitRunning(1);
                assertThat(orders.call("SET", "key", "value")).isEqualTo("OK");

                orders.merge("spec: {template: {podLabels: {team: shop}}}");
                await().atMost(OperatedSet.TIMEOUT).untilAsserted(() -> {
                    assertThat(here.pods().getFirst().getMetadata().getLabels()).containsEntry("team", "shop");
                    assertThat(warnings(cluster, "orders")).hasSize(1);
                });

                orders.merge("spec: {template: {nodeFailure: {rebalance: false}}}");
                await().atMost(OperatedSet.TIMEOUT)
                        .untilAsserted(() -> assertThat(here.eventMessages("ReconcileFailed"))
                                .anyMatch(message -> message.contains("unknown field")));

                cluster.applyCrds(Release.CURRENT.crds());
                await().atMost(OperatedShardedSet.TIMEOUT).untilAsserted(() -> {
                    assertThat(orders.shard(0)
                                    .set()
                                    .require()
                                    .getSpec()
                                    .nodeFailure()
                                    .rebalance())
                            .isFalse();
                    assertThat(orders.status().shards().getFirst().master()).isEqualTo("orders-s0-0");
                });
            }
        }
    }

    @Test
    void status_fields_pruned_by_an_old_crd_are_written_after_the_crd_upgrade_without_a_retry_loop() throws Exception {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
        OperatorMetrics metrics = new OperatorMetrics(new SimpleMeterRegistry());
        try (UpgradeCluster cluster = new UpgradeCluster(directory);
                EventRecorder recorder =
                        new EventRecorder(cluster.client(), "operator", metrics, InstantSource.system())) {
            cluster.applyCrds(ReleasedVersion.V0_1_0.extract("crds", directory));
            var env = new OperatorEnvironment(
                    cluster.client(), new SetEvents(recorder, metrics, now::get), metrics, now::get, now::get);
            var writer = new StatusWriter<>(env, RedisReplicaSet::new, RedisReplicaSetStatus.class);
            OperatedSet set = cluster.create("cache", "{}");
            RedisReplicaSetStatus known = RedisReplicaSetStatus.empty().toBuilder()
                    .epoch(7)
                    .condition(condition(ConditionType.READY))
                    .build();
            StatusBuilder all = known.toBuilder().phase(Phase.HIBERNATED).image("node:1");
            RedisReplicaSetStatus whole = all.condition(condition(ConditionType.STALLED))
                    .condition(condition(ConditionType.OBSTRUCTED))
                    .build();

            RedisReplicaSet created = set.set().require();
            RedisReplicaSet written = writer.replace(created, whole).orElseThrow();
            assertThat(set.status()).isEqualTo(known);
            assertThat(writer.complete(set.set().require()).getStatus()).isEqualTo(whole);
            assertThat(writer.isRetryDue(written)).isFalse();
            assertThat(writer.replace(created, whole)).as("a stale write").isEmpty();
            await().untilAsserted(() -> assertThat(warnings(cluster, "cache"))
                    .map(Event::getMessage)
                    .singleElement()
                    .asString()
                    .endsWith("condition Obstructed, condition Stalled, status.image, status.phase=Hibernated"));

            RedisReplicaSetStatus invalid =
                    whole.toBuilder().selector("x".repeat(513)).build();
            assertThatThrownBy(() -> writer.replace(written, invalid)).hasMessageContaining("selector");

            now.set(Instant.EPOCH.plus(StatusWriter.RETRY));
            assertThat(writer.isRetryDue(written)).isTrue();
            assertThat(writer.replace(written, whole)
                            .orElseThrow()
                            .getMetadata()
                            .getResourceVersion())
                    .isEqualTo(written.getMetadata().getResourceVersion());
            assertThat(writer.isRetryDue(written)).isFalse();

            written.setStatus(known.toBuilder().epoch(8).build());
            RedisReplicaSet ofAnother = cluster.client().resource(written).updateStatus();
            assertThat(writer.complete(ofAnother).getStatus()).isEqualTo(ofAnother.getStatus());

            cluster.applyCrds(Release.CURRENT.crds());
            await().untilAsserted(() -> {
                writer.replace(set.set().require(), whole);
                assertThat(set.status()).isEqualTo(whole);
            });
            now.set(Instant.MAX);
            assertThat(writer.isRetryDue(written)).isFalse();
        }
    }

    private static SetCondition condition(ConditionType type) {
        return new SetCondition(type, ConditionStatus.FALSE, "Reason", "message", Instant.EPOCH, 1);
    }

    private OperatedNamespace operate(UpgradeCluster cluster) throws IOException {
        return new OperatedNamespace(
                new OperatedSet(cluster.client(), NAMESPACE),
                new FakeKubelet(cluster.client(), NAMESPACE, RealNode.PROGRAM, directory.resolve("volumes")),
                OperatedNamespace.startOperator(cluster.client(), NAMESPACE, UnaryOperator.identity()));
    }

    private static List<Event> warnings(UpgradeCluster cluster, String set) {
        return cluster.client()
                .v1()
                .events()
                .inNamespace(NAMESPACE)
                .withFields(Map.of("reason", "CrdOutdated", "involvedObject.name", set))
                .list()
                .getItems();
    }

    private static void removeField(Path crds, String plural, String parent, String field) throws IOException {
        File file = crds.resolve(plural + ".redisreplicaset.io.yaml").toFile();
        JsonNode crd = YAML.readTree(file);
        assertThat(crd.withObject(SCHEMA + parent + "/properties").remove(field))
                .isNotNull();
        YAML.writeValue(file, crd);
    }
}
