package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.SpecYaml;
import io.redisreplicaset.operator.desired.DesiredObjects;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.NodePorts;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.desired.SetIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/// Sets that lose their status, annotations, owner references or UID, with a real API server and real data nodes.
/// `vault` has volumes and `cache` has none; each case of the matrix runs on both.
final class DisasterRecoveryIT {
    private static final String HOME = "recovery-home";
    private static final String ELSEWHERE = "recovery-elsewhere";

    /// A namespace in which no kubelet runs the pods.
    private static final String DRY = "recovery-dry";

    private static final String VOLUMES = "persistence: {enabled: true, size: 1Gi}";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    @TempDir
    private static Path directory;

    private static OperatorProcess operator;
    private static FakeKubelet kubelet;

    private enum Lost {
        STATUS,
        ANNOTATIONS,
        OWNERS,
        UID
    }

    @BeforeAll
    static void startTheOriginals() throws IOException {
        CommittedCrd.apply(client(), CommittedCrd.read());
        Set<String> namespaces = Stream.concat(
                        Stream.of(HOME, ELSEWHERE, DRY), lossesOfCopies().map(DisasterRecoveryIT::namespaceOfCopy))
                .collect(Collectors.toSet());
        for (String name : namespaces) {
            client().resource(new NamespaceBuilder()
                            .withNewMetadata()
                            .withName(name)
                            .endMetadata()
                            .build())
                    .create();
        }
        KubernetesClient own = new KubernetesClientBuilder()
                .withConfig(client().getConfiguration())
                .withKubernetesSerialization(ClusterClient.serialization())
                .build();
        operator = new OperatorProcess(
                new OperatorSettings(namespaces, "node:1", "operator:1", false, "lease", HOME, 0), own, HOME);
        operator.start();
        kubelet = new FakeKubelet(client(), HOME, RealNode.PROGRAM, directory.resolve(HOME));
        vault(HOME).create("{replicas: 1, " + VOLUMES + "}");
        cache(HOME).create("{replicas: 1}");
        for (OperatedSet set : sets(HOME)) {
            awaitServing(set);
            write(set, "original");
        }
    }

    @AfterAll
    static void stop() throws IOException {
        operator.close();
        kubelet.close();
    }

    /// Returns all combinations of losses. Those that lose the UID come first, so that the others run on sets with
    /// an inherited identity.
    private static Stream<Set<Lost>> losses() {
        return IntStream.iterate((1 << Lost.values().length) - 1, bits -> bits >= 0, bits -> bits - 1)
                .mapToObj(bits -> Arrays.stream(Lost.values())
                        .filter(lost -> (bits & (1 << List.of(Lost.values()).indexOf(lost))) != 0)
                        .collect(Collectors.toSet()));
    }

    @TestFactory
    Stream<DynamicTest> a_set_that_has_lost_its_metadata_or_status_keeps_its_pods_and_data() {
        return losses().filter(lost -> !isGarbage(lost))
                .map(lost -> dynamicTest("without " + lost, () -> {
                    List<String> pods = podUids(HOME);
                    sets(HOME).forEach(set -> lose(set, lost));
                    for (OperatedSet set : sets(HOME)) {
                        awaitServing(set);
                        assertThat(read(set)).isEqualTo("original");
                        awaitOwnership(set);
                    }
                    assertThat(podUids(HOME)).isEqualTo(pods);
                }));
    }

    @TestFactory
    Stream<DynamicTest> a_set_whose_pods_were_garbage_collected_restarts_from_its_pvcs() {
        return losses().filter(DisasterRecoveryIT::isGarbage)
                .map(lost -> dynamicTest("without " + lost, () -> {
                    sets(HOME).forEach(set -> lose(set, lost));
                    sets(HOME).forEach(DisasterRecoveryIT::awaitServing);

                    assertThat(read(vault(HOME))).isEqualTo("original");
                    assertThat(read(cache(HOME))).as("its pods were deleted").isNull();
                    write(cache(HOME), "original");
                }));
    }

    /// Kubernetes deletes an object whose owner reference names a UID that does not exist.
    private static boolean isGarbage(Set<Lost> lost) {
        return lost.contains(Lost.UID) && !lost.contains(Lost.OWNERS);
    }

    /// Applies the losses while the set is paused, so that the operator sees them all at once.
    private static void lose(OperatedSet set, Set<Lost> lost) {
        set.patch("{paused: true}");
        await().atMost(TIMEOUT).until(() -> set.status().phase() == Phase.PAUSED);
        NamespaceBackup backup = NamespaceBackup.of(set);
        if (lost.contains(Lost.OWNERS)) {
            backup.orphanChildren();
        }
        if (lost.contains(Lost.UID)) {
            set.set().delete();
            if (isGarbage(lost)) {
                backup.deleteOwnedChildren();
            }
            backup.restoreSet(HOME, !lost.contains(Lost.ANNOTATIONS), !lost.contains(Lost.STATUS));
        } else {
            if (lost.contains(Lost.ANNOTATIONS)) {
                backup.removeFromMetadata(backup.set(), "annotations");
            }
            if (lost.contains(Lost.STATUS)) {
                backup.replaceStatus(backup.set(), Map.of());
            }
        }
        set.patch("{paused: false}");
    }

    /// An object in another namespace always has another UID.
    private static Stream<Set<Lost>> lossesOfCopies() {
        return losses().filter(lost -> lost.contains(Lost.UID));
    }

    /// Each case has its own namespace, because a running reconcile can still create objects for a deleted set.
    private static String namespaceOfCopy(Set<Lost> lost) {
        return "recovery-copy-" + lossesOfCopies().toList().indexOf(lost);
    }

    @TestFactory
    Stream<DynamicTest> a_set_restored_into_another_namespace_does_not_disturb_the_original() {
        return lossesOfCopies()
                .map(lost -> dynamicTest("without " + lost, () -> {
                    String namespace = namespaceOfCopy(lost);
                    List<Long> epochs = epochs(HOME);
                    try {
                        sets(HOME).forEach(original -> copy(original, lost));
                        assertThat(SetIdentity.runBy(pod(vault(namespace))))
                                .isEqualTo(SetIdentity.runBy(pod(vault(HOME))));
                        if (lost.containsAll(Set.of(Lost.OWNERS, Lost.ANNOTATIONS))) {
                            runTheCopies(namespace);
                        }
                        for (OperatedSet copy : sets(namespace)) {
                            OperatedSet original = new OperatedSet(client(), HOME, copy.name());
                            assertThat(read(original)).isEqualTo("original");
                            assertThat(password(copy, "internal")).isNotEqualTo(password(original, "internal"));
                            assertThat(password(copy, "auth").equals(password(original, "auth")))
                                    .as("clients keep a password that was restored")
                                    .isEqualTo(lost.contains(Lost.OWNERS));
                            awaitOwnership(copy);
                        }
                        assertThat(epochs(HOME)).isEqualTo(epochs);
                    } finally {
                        sets(namespace).forEach(copy -> copy.set().delete());
                    }
                }));
    }

    /// Runs the data nodes of the copied sets. Only two cases do this, one with and one without the status; the
    /// others only check the new pod's identity.
    private static void runTheCopies(String namespace) throws IOException {
        Path disks = Files.createTempDirectory(directory, namespace);
        copyVolume(directory.resolve(HOME).resolve("vault-0"), disks.resolve("vault-0"));
        try (FakeKubelet _ = kubelet.forNamespace(namespace, disks)) {
            sets(namespace).forEach(DisasterRecoveryIT::awaitServing);

            assertThat(read(vault(namespace))).isEqualTo("original");
            assertThat(read(cache(namespace))).isNull();
            await().atMost(TIMEOUT).until(() -> reasons(cache(namespace)).contains("DataLost"));
            sets(namespace).forEach(copy -> write(copy, "copy"));
        }
    }

    private static void copy(OperatedSet original, Set<Lost> lost) {
        String namespace = namespaceOfCopy(lost);
        NamespaceBackup backup = NamespaceBackup.of(original);
        backup.set()
                .setSpec(SpecYaml.spec(
                        "{paused: true, replicas: 1" + (original.name().equals("vault") ? ", " + VOLUMES : "") + "}"));
        OperatedSet copy = new OperatedSet(client(), namespace, original.name());
        backup.restoreChildren(namespace, !lost.contains(Lost.OWNERS));
        backup.restoreSet(namespace, !lost.contains(Lost.ANNOTATIONS), !lost.contains(Lost.STATUS));
        await("even a paused copy loses the original's address")
                .atMost(TIMEOUT)
                .until(() -> endpoints(copy).isEmpty());
        if (isGarbage(lost)) {
            NamespaceBackup.of(copy).deleteOwnedChildren();
        }
        List<String> copied = podUids(namespace);
        copy.patch("{paused: false}");
        await("the copied pod is replaced").atMost(TIMEOUT).until(() -> {
            Pod pod = client().pods()
                    .inNamespace(namespace)
                    .withName(copy.name() + "-0")
                    .get();
            return pod != null && !copied.contains(pod.getMetadata().getUid());
        });
    }

    private static void copyVolume(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (String file : List.of("node.meta", "dump.rdb")) {
            Files.copy(from.resolve(file), to.resolve(file));
        }
    }

    @Test
    void a_set_that_inherited_volumes_keeps_its_identity_through_kubectl_replace() {
        OperatedSet set = vault(HOME);
        lose(set, Set.of(Lost.UID, Lost.OWNERS, Lost.STATUS));
        awaitServing(set);
        String identity = SetIdentity.on(set.set().require()).orElseThrow();
        long epoch = set.status().masterEpoch();

        NamespaceBackup backup = NamespaceBackup.of(set);
        backup.removeFromMetadata(backup.set(), "annotations");
        client().pods().inNamespace(HOME).withName("vault-0").delete();

        await().atMost(TIMEOUT).until(() -> set.status().masterEpoch() > epoch);
        awaitServing(set);
        assertThat(read(set)).isEqualTo("original");
        await().atMost(TIMEOUT).until(() -> SetIdentity.of(set.set().require()).equals(identity));
    }

    @Test
    void a_leftover_pvc_of_a_scale_down_blocks_a_restore_until_it_is_deleted() {
        OperatedSet set = new OperatedSet(client(), DRY, "leftover");
        PersistentVolumeClaim leftover = retainedPvc(set, 1);
        set.create("{replicas: 1, bootstrap: {fromBackup: {store: {claimName: b}, path: a.rdb}}, " + VOLUMES + "}");

        awaitBlocked(set, "data-leftover-1");
        assertThat(pod(set)).isNull();

        NamespaceBackup.of(set).removeFromMetadata(leftover, "finalizers");
        client().resource(leftover).delete();
        await().atMost(TIMEOUT).until(() -> pod(set) != null);
        assertThat(pod(set).getSpec().getInitContainers().getFirst().getArgs()).contains("--path=a.rdb");
    }

    @Test
    void a_set_whose_pvcs_came_back_empty_starts_only_with_approval(@TempDir Path disks) throws IOException {
        OperatedSet set = new OperatedSet(client(), ELSEWHERE, "hollow");
        retainedPvc(set, 0);
        try (FakeKubelet _ = kubelet.forNamespace(ELSEWHERE, disks)) {
            set.create("{replicas: 1, " + VOLUMES + "}");
            awaitBlocked(set, "volumes of an earlier set");

            set.annotate("allow-data-loss", String.valueOf(set.status().epoch()));

            awaitServing(set);
            assertThat(set.status().lastDataLoss()).isNotNull();
        } finally {
            NamespaceBackup.of(set).deleteAll();
        }
    }

    @Test
    void a_cache_that_loses_its_status_and_its_pod_reports_the_loss(@TempDir Path disks) throws IOException {
        OperatedSet set = new OperatedSet(client(), ELSEWHERE, "amnesiac");
        try (FakeKubelet _ = kubelet.forNamespace(ELSEWHERE, disks)) {
            set.create("{replicas: 1}");
            awaitServing(set);
            set.patch("{paused: true}");
            await().atMost(TIMEOUT).until(() -> set.status().phase() == Phase.PAUSED);
            client().resource(pod(set)).delete();
            await().atMost(TIMEOUT).until(() -> pod(set) == null);

            lose(set, Set.of(Lost.STATUS));

            awaitServing(set);
            assertThat(set.status().lastDataLoss()).asString().contains("had a master before its status was lost");
        } finally {
            NamespaceBackup.of(set).deleteAll();
        }
    }

    @Test
    void a_set_that_is_restored_without_its_pvcs_starts_only_with_approval() {
        NamespaceBackup all = NamespaceBackup.of(vault(HOME));
        NamespaceBackup backup = new NamespaceBackup(
                client(),
                all.set(),
                all.children().stream()
                        .filter(child -> !(child instanceof PersistentVolumeClaim))
                        .toList());
        backup.restoreChildren(DRY, false);
        backup.restoreSet(DRY, false, false);
        OperatedSet set = vault(DRY);

        awaitBlocked(set, "allow-data-loss=0");
        assertThat(pod(set)).isNull();

        set.annotate("allow-data-loss", "0");
        await().atMost(TIMEOUT).until(() -> pod(set) != null);
    }

    /// Simulates a restore into a new cluster whose operator has another default image. Velero restores volume data
    /// only into the pods that it created.
    @Test
    void an_outdated_pod_is_left_alone_until_velero_has_filled_its_volume() {
        OperatedSet set = new OperatedSet(client(), DRY, "filling");
        set.create("{replicas: 1, " + VOLUMES + "}");
        await().atMost(TIMEOUT).until(() -> pod(set) != null);
        set.patch("{paused: true}");
        await().atMost(TIMEOUT).until(() -> set.status().phase() == Phase.PAUSED);
        NamespaceBackup backup = NamespaceBackup.of(set);
        backup.deleteAll();
        Pod saved = backup.children().stream()
                .filter(Pod.class::isInstance)
                .map(Pod.class::cast)
                .findFirst()
                .orElseThrow();
        saved.getMetadata().getLabels().put(Labels.REVISION, "earlier");
        saved.getSpec()
                .setInitContainers(List.of(new ContainerBuilder()
                        .withName("restore-wait")
                        .withImage("velero")
                        .build()));
        backup.restoreChildren(DRY, false);
        backup.restoreSet(DRY, false, false);
        Pod restored = pod(set);

        set.patch("{paused: false}");

        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(podUids(DRY)).contains(restored.getMetadata().getUid());
            assertThat(set.status().phaseReason()).contains("Waiting for Velero to restore the volumes of filling-0");
        });
        backup.replaceStatus(
                restored,
                Map.of(
                        "initContainerStatuses",
                        List.of(Map.of(
                                "name",
                                "restore-wait",
                                "image",
                                "velero",
                                "imageID",
                                "",
                                "ready",
                                true,
                                "restartCount",
                                0))));
        await().atMost(TIMEOUT).until(() -> reasons(set).contains("PodsAdopted"));
    }

    @Test
    void a_pvc_of_an_earlier_release_is_protected_from_pruning() {
        PersistentVolumeClaim pvc = client().persistentVolumeClaims()
                .inNamespace(HOME)
                .withName("data-vault-0")
                .require();
        String option = "argocd.argoproj.io/sync-options";

        client().resource(pvc)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\":{\"annotations\":{\"%s\":null}}}".formatted(option));

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(
                                client().resource(pvc).require().getMetadata().getAnnotations())
                        .containsEntry(option, "Prune=false,Delete=false"));
    }

    @Test
    void a_recreated_completed_backup_still_points_to_its_existing_file() {
        var metadata =
                new ObjectMetaBuilder().withName("monday").withNamespace(DRY).build();
        var resource = client().resource(RedisReplicaSetBackup.of(metadata, "absent"));
        resource.create();
        await().atMost(TIMEOUT).until(() -> resource.require().getStatus().phase() == BackupPhase.PENDING);
        Instant then = Instant.parse("2026-05-01T03:00:00Z");
        BackupStatus completed = BackupStatus.NEW
                .withNextAttempt("uid", "absent-1", new BackupStore(null, "backups"), then)
                .withFile("monday.rdb", 24_774, "a".repeat(64))
                .in(BackupPhase.COMPLETED, "monday.rdb", then);
        resource.editStatus(backup -> {
            backup.setStatus(completed);
            return backup;
        });
        await().atMost(TIMEOUT)
                .until(() -> !resource.require().getMetadata().getAnnotations().isEmpty());
        metadata.setAnnotations(resource.require().getMetadata().getAnnotations());

        resource.delete();
        client().resource(RedisReplicaSetBackup.of(metadata, "absent")).create();

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(resource.require().getStatus()).isEqualTo(completed));
    }

    private static PersistentVolumeClaim retainedPvc(OperatedSet set, int ordinal) {
        RedisReplicaSet earlier = SpecYaml.set(set.name(), VOLUMES);
        earlier.getMetadata().setNamespace(set.namespace());
        return client().resource(DesiredObjects.pvc(earlier, ordinal).orElseThrow())
                .create();
    }

    private static void awaitBlocked(OperatedSet set, String cause) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(set.status().phase()).isEqualTo(Phase.BLOCKED);
            assertThat(set.status().phaseReason()).contains(cause);
        });
    }

    private static void awaitServing(OperatedSet set) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            RedisReplicaSet now = set.set().require();
            assertThat(now.getStatus().observedGeneration())
                    .isEqualTo(now.getMetadata().getGeneration());
            assertThat(now.getStatus().phase())
                    .as("%s: %s", set.name(), now.getStatus().phaseReason())
                    .isEqualTo(Phase.RUNNING);
            assertThat(now.getStatus().readyReplicas()).isEqualTo(1);
            Pod pod = pod(set);
            assertThat(pod).isNotNull();
            assertThat(endpoints(set))
                    .extracting(endpoint -> endpoint.getTargetRef().getUid())
                    .containsExactly(pod.getMetadata().getUid());
        });
    }

    private static void awaitOwnership(OperatedSet set) {
        await().atMost(TIMEOUT).untilAsserted(() -> {
            NamespaceBackup now = NamespaceBackup.of(set);
            assertThat(now.children())
                    .filteredOn(child ->
                            !(child instanceof PersistentVolumeClaim) && !child.hasOwnerReferenceFor(now.set()))
                    .extracting(
                            child -> child.getKind() + " " + child.getMetadata().getName())
                    .isEmpty();
        });
    }

    /// Connects as an application would, with the address and password that the set publishes.
    private static Jedis connect(OperatedSet set) {
        return new Jedis(
                new HostAndPort(endpoints(set).getFirst().getAddresses().getFirst(), NodePorts.MASTER),
                DefaultJedisClientConfig.builder()
                        .password(password(set, "auth"))
                        .timeoutMillis((int) TIMEOUT.toMillis())
                        .build());
    }

    private static void write(OperatedSet set, String value) {
        try (Jedis master = connect(set)) {
            master.set("key", value);
            master.save();
        }
    }

    private static String read(OperatedSet set) {
        try (Jedis master = connect(set)) {
            return master.get("key");
        }
    }

    private static List<Endpoint> endpoints(OperatedSet set) {
        return Stream.ofNullable(client().discovery()
                        .v1()
                        .endpointSlices()
                        .inNamespace(set.namespace())
                        .withName(set.name() + "-master")
                        .get())
                .flatMap(slice -> Stream.ofNullable(slice.getEndpoints()))
                .flatMap(List::stream)
                .toList();
    }

    private static String password(OperatedSet set, String secret) {
        return NodeSecret.password(
                        client().secrets()
                                .inNamespace(set.namespace())
                                .withName(set.name() + "-" + secret)
                                .require(),
                        "password")
                .orElseThrow();
    }

    private static List<String> reasons(OperatedSet set) {
        String uid = set.set().require().getMetadata().getUid();
        return client().v1().events().inNamespace(set.namespace()).list().getItems().stream()
                .filter(event -> uid.equals(event.getInvolvedObject().getUid()))
                .map(Event::getReason)
                .toList();
    }

    private static Pod pod(OperatedSet set) {
        return client().pods()
                .inNamespace(set.namespace())
                .withName(set.name() + "-0")
                .get();
    }

    private static List<String> podUids(String namespace) {
        return client().pods().inNamespace(namespace).list().getItems().stream()
                .map(HasMetadata::getMetadata)
                .map(metadata -> metadata.getUid())
                .toList();
    }

    private static List<Long> epochs(String namespace) {
        return sets(namespace).stream().map(set -> set.status().epoch()).toList();
    }

    private static List<OperatedSet> sets(String namespace) {
        return List.of(vault(namespace), cache(namespace));
    }

    private static OperatedSet vault(String namespace) {
        return new OperatedSet(client(), namespace, "vault");
    }

    private static OperatedSet cache(String namespace) {
        return new OperatedSet(client(), namespace, "cache");
    }

    private static KubernetesClient client() {
        return SERVER.client();
    }
}
