package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.UpgradeCluster.THREE_NODES;
import static io.redisreplicaset.operator.app.UpgradeCluster.UPGRADE_TIMEOUT;
import static io.redisreplicaset.operator.app.UpgradeCluster.awaitDigest;
import static io.redisreplicaset.operator.app.UpgradeCluster.awaitRunning;
import static io.redisreplicaset.operator.app.UpgradeCluster.call;
import static io.redisreplicaset.operator.app.UpgradeCluster.pods;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.HeldPermits;
import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.Recording;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.api.VoterGroupStatus;
import io.redisreplicaset.operator.archiver.TestArchive;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Rolling upgrades from an earlier release to the current build.
///
/// The earlier release is built from the git history. `make release` names the unpacked archive of the last release
/// instead, with `-Drrs.previous=DIRECTORY`.
final class UpgradeIT {
    /// The oldest release that supports a rolling upgrade. [FirstReleaseUpgradeIT] covers the one before.
    private static final ReleasedVersion OLDEST = ReleasedVersion.V0_2_0;

    private static final String PERSISTENCE = "persistence: {enabled: true, size: 1Gi}";
    private static final String RESOURCES = "resources: {requests: {cpu: 100m}, limits: {memory: 1Gi}}";
    private static final String DURABLE_SPEC =
            "{%s, durability: QuorumFsync, %s, %s}".formatted(THREE_NODES, PERSISTENCE, RESOURCES);

    private static int namespaces;

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    @TempDir
    private Path directory;

    /// The state that an operator-only upgrade must not change.
    private record Unchanged(
            List<String> processes,
            List<PodSpec> podSpecs,
            @Nullable String revision,
            int updatedReplicas,
            @Nullable VoterGroupStatus voters,
            String digest) {
        static Unchanged of(OperatedSet set) throws IOException {
            RedisReplicaSetStatus status = set.status();
            return new Unchanged(
                    UpgradeCluster.processes(set),
                    pods(set).stream().map(Pod::getSpec).toList(),
                    status.revision(),
                    status.updatedReplicas(),
                    status.voters(),
                    call(set, "DEBUG", "DIGEST"));
        }
    }

    @Test
    @Tag("long")
    void a_new_operator_restarts_no_pod_and_a_new_image_rolls_out_without_losing_a_write() throws Exception {
        String archive = System.getProperty("rrs.previous");
        Release previous = archive == null ? OLDEST.build() : Release.ofArchive(Path.of(archive));
        try (UpgradeCluster cluster = new UpgradeCluster(directory)) {
            cluster.install(previous);
            OperatedSet durable = cluster.create("durable", DURABLE_SPEC);
            OperatedSet inMemory = cluster.create("in-memory", "{%s, durability: Quorum}".formatted(THREE_NODES));
            // These two sets pin their image, so their pods must never be replaced.
            String pinned = "{replicas: 1, image: '" + previous.image() + "', %s}";
            OperatedSet volumeOnly = cluster.create("volume-only", pinned.formatted(PERSISTENCE));
            OperatedSet resourcesOnly = cluster.create("resources-only", pinned.formatted(RESOURCES));
            List<OperatedSet> sets = List.of(durable, inMemory, volumeOnly, resourcesOnly);
            for (OperatedSet set : sets) {
                writeData(set);
                cluster.bindPods(set);
            }
            List<Unchanged> before = snapshot(sets);

            cluster.install(Release.CURRENT.withImage(previous.image()));
            sets.forEach(UpgradeIT::awaitReconcile);

            assertThat(snapshot(sets)).isEqualTo(before);

            try (CountingWriter durableWriter = new CountingWriter(durable, "counter");
                    CountingWriter inMemoryWriter = new CountingWriter(inMemory, "counter")) {
                durableWriter.assertNoneIsLost();
                inMemoryWriter.assertNoneIsLost();

                cluster.install(Release.CURRENT);
                awaitCurrentImage(durable);
                awaitCurrentImage(inMemory);

                durableWriter.assertNoneIsLost();
                inMemoryWriter.assertNoneIsLost();
            }
            assertThat(call(durable, "DEL", "counter")).isEqualTo("1");
            assertThat(call(inMemory, "DEL", "counter")).isEqualTo("1");
            for (int i = 0; i < sets.size(); i++) {
                awaitDigest(sets.get(i), before.get(i).digest());
            }
            assertThat(snapshot(List.of(volumeOnly, resourcesOnly))).isEqualTo(before.subList(2, 4));
        }
    }

    @Test
    void a_sharded_set_keeps_its_pods_under_a_new_operator_and_its_writes_under_a_new_image() throws Exception {
        Release previous = ReleasedVersion.V0_3_0.build();
        try (UpgradeCluster cluster = new UpgradeCluster(directory)) {
            cluster.install(previous);
            cluster.create(
                    RedisShardedSet.class,
                    "orders",
                    "{shards: 2, template: {replicas: 2, failover: {detectionTimeoutMillis: 30000}, %s}}"
                            .formatted(PERSISTENCE));
            var orders = cluster.client()
                    .resources(RedisShardedSet.class)
                    .inNamespace(UpgradeCluster.NAMESPACE)
                    .withName("orders");
            OperatedSet low = new OperatedSet(cluster.client(), UpgradeCluster.NAMESPACE, "orders-s0");
            OperatedSet high = new OperatedSet(cluster.client(), UpgradeCluster.NAMESPACE, "orders-s1");
            List<OperatedSet> shards = List.of(low, high);
            awaitAllSlots(orders);
            shards.forEach(UpgradeCluster::awaitRunning);
            shards.forEach(cluster::bindPods);
            assertThat(call(low, "SET", "bar", "slot 5061")).isEqualTo("OK");
            assertThat(call(high, "SET", "foo", "slot 12182")).isEqualTo("OK");
            List<Unchanged> before = snapshot(shards);

            cluster.install(Release.CURRENT.withImage(previous.image()).withCrds(previous.crds()));
            orders.patch(PatchContext.of(PatchType.JSON_MERGE), """
                    {"spec": {"template": {"podLabels": {"seen": "by-the-new-operator"}}}}""");
            shards.forEach(shard -> awaitLabel(shard, "by-the-new-operator"));
            awaitAllSlots(orders);
            assertThat(snapshot(shards)).isEqualTo(before);

            try (CountingWriter writer = new CountingWriter(high, "{foo}counter")) {
                writer.assertNoneIsLost();
                cluster.install(Release.CURRENT);
                shards.forEach(UpgradeIT::awaitCurrentImage);
                writer.assertNoneIsLost();
            }
            awaitAllSlots(orders);
            assertThat(call(low, "GET", "bar")).isEqualTo("slot 5061");
            assertThat(call(low, "GET", "foo")).startsWith("-MOVED 12182 ");
            assertThat(call(high, "GET", "foo")).isEqualTo("slot 12182");
        }
    }

    /// The fake kubelet does not run the archiver's pod, so this test starts that program itself.
    @Test
    void an_archive_and_a_standby_set_continue_through_an_upgrade() throws Exception {
        Release previous = ReleasedVersion.V0_4_0.build();
        String common = "failover: {detectionTimeoutMillis: 30000}, " + PERSISTENCE + ", " + RESOURCES;
        try (UpgradeCluster cluster = new UpgradeCluster(directory)) {
            cluster.install(previous);
            OperatedSet primary = cluster.create(
                    "primary",
                    "{replicas: 2, backup: {store: {claimName: backups}, archive: {}}, %s}".formatted(common));
            writeData(primary);
            List<String> pvcs = askForSmallerVolumes(cluster, primary);
            try (PodRelay service = new PodRelay(primary, primary::master);
                    TestArchive archive = TestArchive.onVolume(directory.resolve("store"), directory.resolve("work"))) {
                OperatedSet standby = cluster.create(
                        "standby",
                        "{replicas: 1, source: {host: 127.0.0.1, port: %d, secretRef: {name: primary-auth}}, %s}"
                                .formatted(service.port(), common));
                List<String> oldArchiver = List.of(previous.operator().toString());
                readFrom(primary, archive).startWith(oldArchiver, "--interval-seconds=1");
                ArchivedPoint beforeUpgrade = awaitCopies(primary, standby, archive);
                archive.stop();
                List<OperatedSet> sets = List.of(primary, standby);
                sets.forEach(cluster::bindPods);
                List<Unchanged> before = snapshot(sets);
                String archiverRevision =
                        recreateArchiverPod(primary).getLabels().get(Labels.REVISION);

                cluster.install(Release.CURRENT.withImage(previous.image()));
                ObjectMeta archiverPod = recreateArchiverPod(primary);
                assertThat(archiverPod.getLabels()).containsEntry(Labels.REVISION, archiverRevision);
                assertThat(archiverPod.getAnnotations())
                        .containsEntry("cluster-autoscaler.kubernetes.io/safe-to-evict", "true");
                sets.forEach(UpgradeIT::awaitReconcile);
                assertThat(snapshot(sets)).isEqualTo(before);

                try (CountingWriter writer = new CountingWriter(primary, "counter")) {
                    writer.assertNoneIsLost();
                    cluster.install(Release.CURRENT);
                    sets.forEach(UpgradeIT::awaitCurrentImage);
                    writer.assertNoneIsLost();
                }
                assertThat(pvcsInUse(cluster, primary)).isEqualTo(pvcs);
                assertThat(primary.reasons()).doesNotContain("VolumeChanging");
                readFrom(primary, archive).startWith(oldArchiver, "--interval-seconds=1");
                ArchivedPoint byOldArchiver = awaitCopies(primary, standby, archive);
                archive.stop();
                archive.start("--interval-seconds=1");
                assertThat(call(primary, "SET", "after", "upgrade")).isEqualTo("OK");
                ArchivedPoint byNewArchiver = awaitCopies(primary, standby, archive);

                for (ArchivedPoint point : List.of(beforeUpgrade, byOldArchiver, byNewArchiver)) {
                    String restored = archive.restore(TestArchive.time(point.millis()))
                            .inDataNode(node -> TestNodeClient.ask(node, "DEBUG", "DIGEST"));
                    assertThat(restored).as("%s%n%s", point, archive).isEqualTo(point.digest());
                }
            }
        }
    }

    /// The earlier release only reports such an edit, and the upgrade must not carry it out. Returns the PVCs'
    /// UIDs.
    private static List<String> askForSmallerVolumes(UpgradeCluster cluster, OperatedSet set) {
        cluster.client()
                .persistentVolumeClaims()
                .inNamespace(set.namespace())
                .withLabel(Labels.SET, set.name())
                .resources()
                .forEach(StatusPatches::bind);
        set.patch("{persistence: {size: 512Mi}}");
        await().atMost(OperatedSet.TIMEOUT).until(() -> set.reasons().contains("VolumeMismatch"));
        return pvcsInUse(cluster, set);
    }

    private static List<String> pvcsInUse(UpgradeCluster cluster, OperatedSet set) {
        return cluster
                .client()
                .persistentVolumeClaims()
                .inNamespace(set.namespace())
                .withLabel(Labels.SET, set.name())
                .withoutLabel(Labels.REPLACED)
                .list()
                .getItems()
                .stream()
                .filter(pvc -> !pvc.isMarkedForDeletion())
                .map(pvc -> pvc.getMetadata().getUid())
                .toList();
    }

    /// An archiver's login fails through a relay, so it needs the pods' present addresses.
    private static TestArchive readFrom(OperatedSet set, TestArchive archive) throws IOException {
        List<String> nodes = new ArrayList<>();
        for (Pod pod : pods(set)) {
            nodes.add(pod.getStatus().getPodIP() + ":6379");
        }
        String password = UpgradeCluster.passwordIn(set, Names.internalSecret(set.name()));
        return archive.ofNone().ofAddresses(nodes, password);
    }

    private record ArchivedPoint(long millis, String digest) {}

    /// Waits until the standby and the archive have the primary's data.
    private static ArchivedPoint awaitCopies(OperatedSet primary, OperatedSet standby, TestArchive archive)
            throws IOException {
        String digest = call(primary, "DEBUG", "DIGEST");
        awaitRunning(standby);
        awaitDigest(standby, digest);
        // A restore may omit the writes of the last 100 ms before its target, so the target is a later time.
        long _ = archive.awaitNow();
        return new ArchivedPoint(archive.awaitNow(), digest);
    }

    /// Returns the archiver's pod as the running operator creates it. A new revision would replace a running pod.
    private static ObjectMeta recreateArchiverPod(OperatedSet set) {
        Resource<Pod> pod = set.client().pods().inNamespace(set.namespace()).withName(Names.archiver(set.name()));
        pod.withGracePeriod(0).delete();
        return await().atMost(UPGRADE_TIMEOUT).until(pod::get, Objects::nonNull).getMetadata();
    }

    @Test
    @Tag("long")
    void self_election_restarts_no_pod_of_a_release_without_it_and_works_once_the_new_image_has_rolled_out()
            throws Exception {
        Release previous = ReleasedVersion.V0_3_0.build();
        try (UpgradeCluster cluster = new UpgradeCluster(directory)) {
            cluster.install(previous);
            OperatedSet set = cluster.create("electing", "{%s, durability: Quorum}".formatted(THREE_NODES));
            writeData(set);
            cluster.bindPods(set);
            Unchanged before = Unchanged.of(set);

            cluster.install(Release.CURRENT.withImage(previous.image()));
            // The API server drops the field until it serves the new schema.
            await().atMost(UPGRADE_TIMEOUT).ignoreExceptions().until(() -> {
                set.patch("{failover: {selfElection: true}}");
                return set.set().require().getSpec().failover().allowsSelfElection();
            });
            awaitReconcile(set);
            assertThat(Unchanged.of(set)).isEqualTo(before);

            try (CountingWriter writer = new CountingWriter(set, "counter")) {
                writer.assertNoneIsLost();
                cluster.install(Release.CURRENT);
                awaitCurrentImage(set);
                writer.assertNoneIsLost();
            }
            await().atMost(UPGRADE_TIMEOUT)
                    .until(() -> HeldPermits.areComplete(set.client(), set.namespace(), set.name()));
            assertThat(call(set, "DEL", "counter")).isEqualTo("1");

            cluster.stopOperator();
            cluster.kill(set.master());
            String winner = await().atMost(UPGRADE_TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> successor(set), Optional::isPresent)
                    .orElseThrow();

            cluster.install(Release.CURRENT);
            await().atMost(UPGRADE_TIMEOUT)
                    .until(() -> winner.equals(set.status().master()));
            awaitDigest(set, before.digest());
            assertThat(set.status().lastDataLoss()).isNull();
        }
    }

    /// Returns a data node that accepts writes although the status names another master.
    private static Optional<String> successor(OperatedSet set) throws IOException {
        for (Pod pod : pods(set)) {
            String name = pod.getMetadata().getName();
            if (!name.equals(set.master()) && call(set, pod, "DEL", "absent").equals("0")) {
                return Optional.of(name);
            }
        }
        return Optional.empty();
    }

    private static void awaitAllSlots(Resource<RedisShardedSet> set) {
        await().atMost(UPGRADE_TIMEOUT).untilAsserted(() -> {
            RedisShardedSetStatus status = set.require().getStatus();
            assertThat(status.phase()).as(status.phaseReason()).isEqualTo(Phase.RUNNING);
        });
    }

    @Test
    @Tag("long")
    void a_long_script_on_a_data_node_of_an_earlier_release_is_detected_from_its_busy_errors() throws Exception {
        try (OperatedNamespace here = OperatedNamespace.open(SERVER.client(), "released-script", directory)) {
            here.kubelet().useProgram(OLDEST.build().node());
            OperatedSet set = here.set();
            set.create("{replicas: 2, config: {busy-reply-threshold: '100'}}");
            set.awaitRunning();
            String replica = set.master().equals("cache-0") ? "cache-1" : "cache-0";

            here.callInBackground(replica, "EVAL_RO", "while true do end", "0");

            await().atMost(UPGRADE_TIMEOUT).untilAsserted(() -> {
                assertThat(set.status().phaseReason()).contains(replica + " is busy with a script");
                assertThat(set.roles()).containsEntry(replica, "joining");
            });
            assertThat(here.call(replica, "SCRIPT", "KILL")).isEqualTo("OK");
            set.awaitRunning();
        }
    }

    @TestFactory
    Stream<DynamicTest> a_replica_set_recorded_by_an_earlier_release_starts_with_its_data() throws IOException {
        if (Recording.inProgress().isPresent()) {
            recordSet(Recording.inProgress().get());
        }
        return Recording.each(release -> {
            OperatedSet set = inNewNamespace();
            Path volumes = directory.resolve(release.release());
            new RecordedSet(release).restore(set.client(), set.namespace(), volumes);
            List<String> uids =
                    pods(set).stream().map(pod -> pod.getMetadata().getUid()).toList();
            RedisReplicaSetStatus before = set.status();

            try (FakeKubelet _ = new FakeKubelet(set.client(), set.namespace(), RealNode.PROGRAM, volumes);
                    OperatorProcess _ = operator(set)) {
                await().atMost(UPGRADE_TIMEOUT).until(() -> set.status().epoch() > before.epoch());
                awaitReconcile(set);

                assertThat(pods(set)).map(pod -> pod.getMetadata().getUid()).isEqualTo(uids);
                assertThat(set.status().revision()).isEqualTo(before.revision());
                assertThat(set.status().voters()).isEqualTo(before.voters());
                assertThat(call(set, "GET", "saved")).isEqualTo("in a snapshot");
                assertThat(call(set, "HGET", "logged", "where")).isEqualTo("in the log");
            }
        });
    }

    /// Records a set of the current build, after its operator and its data nodes were killed.
    private void recordSet(Recording recording) throws IOException {
        OperatedSet set = inNewNamespace();
        try (FakeKubelet _ = new FakeKubelet(set.client(), set.namespace(), RealNode.PROGRAM, directory);
                OperatorProcess _ = operator(set)) {
            set.create(DURABLE_SPEC);
            writeData(set);
        }
        new RecordedSet(recording).save(set.client(), set.namespace(), directory);
    }

    private static void writeData(OperatedSet set) {
        awaitRunning(set);
        await().atMost(UPGRADE_TIMEOUT).ignoreExceptions().untilAsserted(() -> {
            assertThat(call(set, "SET", "saved", "in a snapshot")).isEqualTo("OK");
            assertThat(call(set, "SAVE")).isEqualTo("OK");
            assertThat(call(set, "HSET", "logged", "where", "in the log")).isIn("0", "1");
        });
    }

    private static List<Unchanged> snapshot(List<OperatedSet> sets) throws IOException {
        Stream.Builder<Unchanged> all = Stream.builder();
        for (OperatedSet set : sets) {
            all.add(Unchanged.of(set));
        }
        return all.build().toList();
    }

    /// The status may still be the old operator's. A new label on the pods proves that the new operator has run.
    private static void awaitReconcile(OperatedSet set) {
        String label = UUID.randomUUID().toString();
        set.patch("{podLabels: {seen: '" + label + "'}}");
        awaitLabel(set, label);
    }

    private static void awaitLabel(OperatedSet set, String label) {
        await().atMost(UPGRADE_TIMEOUT).untilAsserted(() -> {
            assertThat(set.status().observedGeneration())
                    .isEqualTo(set.set().require().getMetadata().getGeneration());
            assertThat(pods(set))
                    .allSatisfy(pod -> assertThat(pod.getMetadata().getLabels()).containsEntry("seen", label));
        });
        awaitRunning(set);
    }

    private static void awaitCurrentImage(OperatedSet set) {
        await().atMost(UPGRADE_TIMEOUT.multipliedBy(2))
                .untilAsserted(() -> assertThat(pods(set))
                        .map(pod -> pod.getSpec().getContainers().getFirst().getImage())
                        .hasSize(set.set().require().getSpec().replicas())
                        .containsOnly(Release.CURRENT.image()));
        awaitRunning(set);
    }

    private static OperatedSet inNewNamespace() {
        CommittedCrd.apply(SERVER.client(), CommittedCrd.read());
        String namespace = "upgraded-" + ++namespaces;
        SERVER.client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(namespace)
                        .endMetadata()
                        .build())
                .create();
        return new OperatedSet(SERVER.client(), namespace);
    }

    private static OperatorProcess operator(OperatedSet set) throws IOException {
        KubernetesClient own = new KubernetesClientBuilder()
                .withConfig(set.client().getConfiguration())
                .withKubernetesSerialization(ClusterClient.serialization())
                .build();
        OperatorSettings settings = new OperatorSettings(
                Set.of(set.namespace()), Release.OLD_IMAGE, "operator:1", false, "lease", set.namespace(), 0);
        OperatorProcess process = new OperatorProcess(settings, own, "operator");
        process.start();
        return process;
    }
}
