package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.UpgradeCluster.NAMESPACE;
import static io.redisreplicaset.operator.app.UpgradeCluster.THREE_NODES;
import static io.redisreplicaset.operator.app.UpgradeCluster.UPGRADE_TIMEOUT;
import static io.redisreplicaset.operator.app.UpgradeCluster.awaitDigest;
import static io.redisreplicaset.operator.app.UpgradeCluster.awaitRunning;
import static io.redisreplicaset.operator.app.UpgradeCluster.call;
import static io.redisreplicaset.operator.app.UpgradeCluster.password;
import static io.redisreplicaset.operator.app.UpgradeCluster.pods;
import static io.redisreplicaset.operator.app.UpgradeCluster.processes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.desired.Labels;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The upgrade from release 0.1.0, which cannot be rolling. That release's operator and data nodes create one set for
/// each test; then the current CRDs and operator are installed, and each test follows `docs/upgrading.md`.
@Tag("long")
final class FirstReleaseUpgradeIT {
    private static final String PERSISTENCE = "persistence: {enabled: true, size: 1Gi}";
    private static final String SINGLE_NODE_SPEC = "{replicas: 1, " + PERSISTENCE + "}";

    private static UpgradeCluster cluster;
    private static OldSet running;
    private static OldSet inMemory;
    private static OldSet stopped;
    private static OldSet deleted;

    /// A set as the first release left it.
    private record OldSet(
            OperatedSet set,
            RedisReplicaSetStatus status,
            List<String> processes,
            List<Service> services,
            String password,
            String digest) {
        static OldSet filled(OperatedSet set) throws IOException {
            awaitRunning(set);
            await().atMost(UPGRADE_TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> call(set, "SET", "name", set.name()).equals("OK"));
            cluster.bindPods(set);
            return new OldSet(
                    set,
                    set.status(),
                    UpgradeCluster.processes(set),
                    FirstReleaseUpgradeIT.services(set),
                    UpgradeCluster.password(set),
                    call(set, "DEBUG", "DIGEST"));
        }
    }

    @BeforeAll
    static void upgradeTheOperator(@TempDir Path directory) throws Exception {
        Release first = ReleasedVersion.V0_1_0.build();
        cluster = new UpgradeCluster(directory);
        cluster.install(first);
        List<OperatedSet> sets = List.of(
                cluster.create(
                        "running",
                        "{%s, durability: Quorum, config: {shutdown-timeout: '1'}, %s}"
                                .formatted(THREE_NODES, PERSISTENCE)),
                cluster.create("in-memory", "{replicas: 1}"),
                // New sets cannot have this suffix any more.
                cluster.create("stopped-sentinel", SINGLE_NODE_SPEC),
                cluster.create("deleted", SINGLE_NODE_SPEC));
        running = OldSet.filled(sets.get(0));
        inMemory = OldSet.filled(sets.get(1));
        stopped = OldSet.filled(sets.get(2));
        deleted = OldSet.filled(sets.get(3));

        cluster.stopOperator();
        deletePods(stopped.set(), stopped.set().master());
        deletePods(deleted.set(), deleted.set().master());
        deleteWithDependents(deleted.set());
        cluster.install(Release.CURRENT);
    }

    @AfterAll
    static void stopTheCluster() throws IOException {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void a_running_set_is_left_alone_until_the_documented_manual_restart_which_keeps_all_writes() throws IOException {
        OperatedSet set = running.set();
        String master = set.master();
        String[] replicas = pods(set).stream()
                .map(pod -> pod.getMetadata().getName())
                .filter(name -> !name.equals(master))
                .toArray(String[]::new);

        assertThat(awaitInstructions(running))
                .contains(Release.CURRENT.image())
                .endsWith("kubectl -n upgrade delete pod %s && kubectl -n upgrade delete pod %s"
                        .formatted(master, String.join(" ", replicas)));

        try (CountingWriter writer = new CountingWriter(set, "counter")) {
            writer.assertNoneIsLost();
            deletePods(set, master);
            await().atMost(UPGRADE_TIMEOUT)
                    .untilAsserted(() -> assertThat(set.status().phaseReason())
                            .endsWith(": kubectl -n upgrade delete pod " + String.join(" ", replicas)));
            assertThat(pods(set)).hasSize(replicas.length);
            deletePods(set, replicas);
            awaitNewEpoch(running);
            writer.assertNoneIsLost();
        }
        assertThat(call(set, "DEL", "counter")).isEqualTo("1");
        assertUpgraded(running);
    }

    @Test
    void a_stopped_set_of_the_first_release_comes_up_after_the_upgrade_automatically() {
        awaitNewEpoch(stopped);

        assertUpgraded(stopped);
    }

    @Test
    void a_deleted_set_is_created_again_on_its_retained_volumes() {
        OperatedSet set = cluster.create(deleted.set().name(), SINGLE_NODE_SPEC);

        awaitRunning(set);

        awaitDigest(set, deleted.digest());
    }

    @Test
    void a_set_without_volumes_is_left_alone_and_a_new_set_imports_its_data() throws IOException {
        assertThat(awaitInstructions(inMemory)).contains("spec.source").doesNotContain("delete pod");
        String address = pods(inMemory.set()).getFirst().getStatus().getPodIP();

        OperatedSet copy = cluster.create(
                "copy", "{replicas: 1, source: {host: '%s', secretRef: {name: in-memory-auth}}}".formatted(address));
        awaitSourceState(copy, SourceState.FOLLOWING);
        assertThat(call(inMemory.set(), "SET", "written", "during the import")).isEqualTo("OK");
        String digest = call(inMemory.set(), "DEBUG", "DIGEST");
        // The operator cannot block writes on the first release, so the manual says to stop the writers instead.
        copy.annotate("cutover", "unfenced");
        awaitSourceState(copy, SourceState.CUT_OVER);

        awaitDigest(copy, digest);
        assertThat(call(copy, "SET", "after", "the cutover")).isEqualTo("OK");
    }

    /// Returns the instructions in the status, after checking that the operator has changed nothing else.
    private static String awaitInstructions(OldSet old) {
        OperatedSet set = old.set();
        await().atMost(UPGRADE_TIMEOUT).untilAsserted(() -> {
            assertThat(set.status().phase()).isEqualTo(Phase.BLOCKED);
            assertThat(cluster.client()
                            .v1()
                            .events()
                            .inNamespace(NAMESPACE)
                            .list()
                            .getItems())
                    .filteredOn(event -> event.getInvolvedObject().getName().equals(set.name()))
                    .map(Event::getReason)
                    .contains("UpgradeRequired");
        });
        RedisReplicaSetStatus status = set.status();
        assertThat(status.conditions())
                .filteredOn(condition -> condition.type() == ConditionType.READY)
                .singleElement()
                .returns(ConditionStatus.FALSE, condition -> condition.status())
                .returns("UpgradeRequired", condition -> condition.reason());
        assertThat(processes(set)).isEqualTo(old.processes());
        assertThat(services(set)).isNotEmpty().isEqualTo(old.services());
        assertThat(pods(set))
                .filteredOn(pod -> "master".equals(pod.getMetadata().getLabels().get(Labels.ROLE)))
                .map(pod -> pod.getMetadata().getName())
                .containsExactly(set.master());
        return Objects.requireNonNull(status.phaseReason());
    }

    private static void awaitNewEpoch(OldSet old) {
        await().atMost(UPGRADE_TIMEOUT)
                .untilAsserted(() -> assertThat(old.set().status().masterEpoch())
                        .as("%s", old.set().status())
                        .isGreaterThan(old.status().epoch()));
        awaitRunning(old.set());
    }

    private static void assertUpgraded(OldSet old) {
        OperatedSet set = old.set();
        awaitDigest(set, old.digest());
        assertThat(set.status().voters()).isEqualTo(old.status().voters());
        assertThat(set.status().rootEpoch()).isEqualTo(old.status().rootEpoch());
        assertThat(set.status().lastDataLoss()).isNull();
        assertThat(password(set)).isEqualTo(old.password());
        // The operator writes the master's EndpointSlice now. A selector would add a second one.
        assertThat(services(set))
                .filteredOn(service -> service.getMetadata().getName().equals(set.name()))
                .singleElement()
                .satisfies(master -> assertThat(master.getSpec().getSelector()).isEmpty());
    }

    private static void awaitSourceState(OperatedSet set, SourceState state) {
        await().atMost(UPGRADE_TIMEOUT)
                .untilAsserted(() -> assertThat(set.status().source())
                        .as("%s", set.status())
                        .isNotNull()
                        .returns(state, SourceStatus::state));
    }

    /// Like `kubectl delete pod`, returns when the pods are gone.
    private static void deletePods(OperatedSet set, String... names) {
        List<Pod> doomed = pods(set).stream()
                .filter(pod -> List.of(names).contains(pod.getMetadata().getName()))
                .toList();
        doomed.forEach(pod -> cluster.client().resource(pod).delete());
        await().atMost(UPGRADE_TIMEOUT)
                .untilAsserted(() -> assertThat(uids(pods(set))).doesNotContainAnyElementsOf(uids(doomed)));
    }

    /// Does the work of the garbage collector, which this cluster lacks.
    private static void deleteWithDependents(OperatedSet set) {
        String uid = set.set().require().getMetadata().getUid();
        set.set().delete();
        set.objects().stream()
                .filter(object -> object.hasOwnerReferenceFor(uid))
                .forEach(object -> cluster.client().resource(object).delete());
    }

    private static List<String> uids(List<? extends HasMetadata> objects) {
        return objects.stream().map(object -> object.getMetadata().getUid()).toList();
    }

    private static List<Service> services(OperatedSet set) {
        return cluster.client()
                .services()
                .inNamespace(NAMESPACE)
                .withLabels(Labels.selector(set.name()))
                .list()
                .getItems();
    }
}
