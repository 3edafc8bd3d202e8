package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.FullSyncStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.topology.model.Action;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Runs the production operator against a real API server and real data nodes. Only the kubelet is fake.
final class OperatorIT {
    private static final Duration QUIET_PERIOD = Duration.ofSeconds(3);
    private static final int FRESH_OPERATORS = 3;
    private static final Path NODE = CommittedFile.repository().resolve("datanode/target/dist/bin/rrs-node");
    private static int namespaces;

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    @TempDir
    private Path disks;

    private final String namespace = "operated-" + ++namespaces;
    private String image = "registry.example.com/node:1";
    private final OperatedSet set = new OperatedSet(client(), namespace);
    private FakeKubelet kubelet;
    private OperatorProcess operator;

    @BeforeAll
    static void serveTheResource() {
        CommittedCrd.apply(client(), CommittedCrd.read());
    }

    @BeforeEach
    void start() throws IOException {
        client().resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(namespace)
                        .endMetadata()
                        .build())
                .create();
        kubelet = new FakeKubelet(client(), namespace, NODE, disks);
        operator = operator("operator-1");
    }

    @AfterEach
    void stop() throws IOException {
        operator.close();
        kubelet.close();
    }

    @Test
    void creates_a_set_and_then_makes_no_more_api_writes() throws IOException, InterruptedException {
        set.create("{replicas: 3}");
        set.awaitRunning();

        // If one data node starts late, the majority may elect a master other than cache-0.
        Map<String, String> wanted =
                new TreeMap<>(Map.of("cache-0", "replica", "cache-1", "replica", "cache-2", "replica"));
        wanted.put(set.master(), "master");
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(set.roles()).isEqualTo(wanted));
        // A late probe reply can briefly clear one of these conditions.
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(set.status().conditions())
                        .filteredOn(condition -> condition.status() == ConditionStatus.TRUE)
                        // The data nodes inherit the machine's CPU limit, if it has one.
                        .filteredOn(condition -> condition.type() != ConditionType.CPU_LIMIT_FITS)
                        .extracting(condition -> condition.type())
                        .containsExactlyInAnyOrder(
                                ConditionType.ACCEPTED,
                                ConditionType.CONFIG_APPLIED,
                                ConditionType.READY,
                                ConditionType.MASTER_AVAILABLE,
                                ConditionType.REPLICATION_HEALTHY,
                                ConditionType.QUORUM_MET,
                                ConditionType.FAULT_TOLERANT,
                                ConditionType.MEMORY_AVAILABLE,
                                ConditionType.MAX_MEMORY_FITS,
                                ConditionType.RESOURCES_REQUESTED));
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(set.status().nodes())
                        .filteredOn(node -> node.role() == NodeRole.REPLICA)
                        .map(DataNodeStatus::lastFullSync)
                        .doesNotContainNull()
                        .map(FullSyncStatus::reason)
                        .containsExactly("NoHistory", "NoHistory"));
        assertNothingIsWritten();
        set.assertNoWarnings();
    }

    @Test
    void a_master_that_dies_is_replaced_and_comes_back_as_a_replica() throws IOException, InterruptedException {
        set.create("{replicas: 3}");
        set.awaitRunning();
        String killed = set.master();

        kubelet.kill(killed);

        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(set.master()).isNotEqualTo(killed));
        set.awaitRunning();
        // The role label stays `fenced` until the operator observes the node replicating.
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(set.roles()).containsEntry(killed, "replica").containsEntry(set.master(), "master"));
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(set.reasons()).contains("FailoverStarted", "FailoverCompleted", "NodeRestarted"));
        assertNothingIsWritten();
        ObservabilityChecks observing = new ObservabilityChecks(set);
        observing.theDashboardShowsTheFailover(operator.serveDashboard(0), killed);
        observing.failoverStagesAreCounted(() -> get("/metrics"));
        Kubectl kubectl = Kubectl.of(client().getConfiguration(), namespace, disks);
        observing.thePluginShowsTheSetAndItsFailover(kubectl, killed);
        observing.thePluginReportsErrors(kubectl);
        observing.theBundleHoldsNoSecret(kubectl, disks.resolve("bundle.zip"));
        observing.thePluginPromotes(kubectl, killed);
    }

    @Test
    void the_service_routes_to_the_master_after_a_failover_and_a_deleted_endpoint_slice() {
        set.create("{replicas: 3}");
        set.awaitRunning();
        Assumptions.assumeTrue(
                client().pods().inNamespace(namespace).list().getItems().stream()
                        .allMatch(pod ->
                                PodAddresses.isForEndpoints(pod.getStatus().getPodIP())),
                "only root can give pods addresses that an EndpointSlice may hold");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(set.masterEndpoint()).isEqualTo(set.master()));

        String killed = set.master();
        kubelet.kill(killed);
        await().atMost(TIMEOUT).until(() -> !killed.equals(set.status().master()));
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(set.masterEndpoint()).isEqualTo(set.master()));

        client().discovery()
                .v1()
                .endpointSlices()
                .inNamespace(namespace)
                .withName("cache-master")
                .delete();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(set.masterEndpoint()).isEqualTo(set.master()));
    }

    @Test
    void a_replacement_operator_changes_nothing_in_a_running_replica_set() throws IOException, InterruptedException {
        set.create("{replicas: 3}");
        set.awaitRunning();

        // Try several operators: one late probe reply causes a status write, but an operator that always writes at
        // startup fails every attempt.
        boolean hasFoundNothing = false;
        for (int fresh = 1; fresh <= FRESH_OPERATORS && !hasFoundNothing; fresh++) {
            assertNothingIsWritten();
            operator.close();
            Map<String, String> before = set.versions();
            operator = operator("operator-" + (fresh + 1));
            awaitMetrics("rrs_operator_set_nodes_ready{namespace=\"" + namespace + "\",set=\"cache\"}");
            hasFoundNothing = await().pollDelay(QUIET_PERIOD)
                    .until(set::versions, _ -> true)
                    .equals(before);
        }

        assertThat(hasFoundNothing).as("one of them changes nothing").isTrue();
    }

    /// A pod lost during an operator upgrade is recreated with the set's current image. The new default image rolls
    /// out afterwards, to the master last.
    @Test
    void a_changed_default_data_node_image_causes_a_rolling_update() throws IOException {
        set.create("{replicas: 3}");
        set.awaitRunning();
        String old = image;
        String master = set.master();
        String lost = master.equals("cache-1") ? "cache-2" : "cache-1";
        operator.close();
        client().pods().inNamespace(namespace).withName(lost).withGracePeriod(0).delete();
        List<String> made = new CopyOnWriteArrayList<>();
        ListOptions fromNow = new ListOptionsBuilder()
                .withResourceVersion(client().pods()
                        .inNamespace(namespace)
                        .list()
                        .getMetadata()
                        .getResourceVersion())
                .build();

        try (Watch _ = client().pods().inNamespace(namespace).watch(fromNow, new Creations(made))) {
            image = "registry.example.com/node:2";
            operator = operator("operator-2");

            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(client().pods()
                                    .inNamespace(namespace)
                                    .list()
                                    .getItems())
                            .hasSize(3)
                            .allMatch(pod -> image(pod).equals(image)));
            set.awaitRunning();
            await("the watch").atMost(TIMEOUT).until(() -> made.contains(master + " " + image));
        }
        assertThat(made.getFirst()).isEqualTo(lost + " " + old);
        assertThat(made.getLast()).isEqualTo(master + " " + image);
        assertThat(made).hasSize(4);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(set.status().image()).isEqualTo(image));
        set.assertNoWarnings();
    }

    private static String image(Pod pod) {
        return pod.getSpec().getContainers().getFirst().getImage();
    }

    /// Records the name and image of each pod that is created.
    private record Creations(List<String> made) implements Watcher<Pod> {
        @Override
        public void eventReceived(Action action, Pod pod) {
            if (action == Action.ADDED) {
                made.add(pod.getMetadata().getName() + " " + image(pod));
            }
        }

        @Override
        public void onClose(WatcherException broken) {
            made.add("the watch broke: " + broken.getMessage());
        }
    }

    @Test
    void two_active_operators_agree_on_a_single_master() throws IOException {
        OperatorProcess other = operator("operator-2");
        try {
            set.create("{replicas: 3}");
            set.awaitRunning();
            for (int round = 0; round < 3; round++) {
                String master = set.master();
                kubelet.kill(master);
                await().atMost(TIMEOUT).until(() -> !master.equals(set.status().master()));
                set.awaitRunning();
                await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(set.roles().values())
                                .containsExactlyInAnyOrder("master", "replica", "replica"));
            }
        } finally {
            other.close();
        }
    }

    @Test
    void invalid_spec_that_bypassed_crd_validation_is_rejected_and_creates_no_objects()
            throws IOException, InterruptedException {
        CommittedCrd.apply(client(), CommittedCrd.withoutRules());
        try {
            // Retry until the CRD without validation rules takes effect.
            await().atMost(TIMEOUT).ignoreExceptions().until(() -> {
                set.create("{replicas: 2, config: {requirepass: secret}}");
                return true;
            });

            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(set.status().phase()).isEqualTo(Phase.INVALID));
            assertThat(set.status().conditions())
                    .extracting(condition -> condition.type().word() + " " + condition.status())
                    .containsExactly("Accepted FALSE", "Obstructed FALSE", "Stalled TRUE", "Reconciling FALSE");
            assertThat(set.status().conditions().getFirst().message()).startsWith("spec.config[requirepass]: expected");
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(set.reasons()).containsExactly("SpecRejected"));
            assertThat(set.objects()).isEmpty();
            assertNothingIsWritten();

            set.edit("{replicas: 3}");
            set.awaitRunning();
        } finally {
            CommittedCrd.apply(client(), CommittedCrd.read());
        }
    }

    @Test
    void an_object_that_the_set_does_not_own_is_not_adopted() {
        var foreign = new ServiceBuilder()
                .withNewMetadata()
                .withName("cache")
                .withNamespace(namespace)
                .endMetadata()
                .withNewSpec()
                .withSelector(Map.of("app", "shop"))
                .addNewPort()
                .withPort(80)
                .endPort()
                .endSpec()
                .build();
        client().resource(foreign).create();
        set.create("{replicas: 3}");

        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(set.reasons()).contains("ReconcileFailed"));
        assertThat(client().resource(foreign).get().getSpec().getSelector()).isEqualTo(Map.of("app", "shop"));

        client().resource(foreign).delete();
        set.awaitRunning();
    }

    @Test
    void the_service_of_a_hibernated_set_has_no_endpoints_until_it_resumes() {
        set.create("{replicas: 1, persistence: {enabled: true, size: 1Gi}}");
        set.awaitRunning();
        var voters = set.status().voters();
        var slices = client().discovery().v1().endpointSlices().inNamespace(namespace);
        boolean wasRouted = !slices.list().getItems().isEmpty();

        set.patch("{hibernated: true}");
        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(set.status().phase()).isEqualTo(Phase.HIBERNATED);
            assertThat(set.roles()).isEmpty();
            assertThat(slices.list().getItems())
                    .allSatisfy(slice -> assertThat(slice.getEndpoints()).isNullOrEmpty());
        });

        set.patch("{hibernated: false}");
        set.awaitRunning();
        assertThat(set.status().voters()).isEqualTo(voters);
        if (wasRouted) {
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> set.masterEndpoint().equals("cache-0"));
        }
        set.assertNoWarnings();
    }

    @Test
    void services_pdb_and_network_policy_track_the_spec() {
        new ChildResourceChecks(set).childrenFollowTheSpec();
        set.assertNoWarnings();
    }

    @Test
    void volumes_grow_one_at_a_time() {
        new ChildResourceChecks(set).volumesExpandOneAtATime();
    }

    @Test
    void health_and_metrics_are_served() throws IOException, InterruptedException {
        set.create("{replicas: 1}");
        set.awaitRunning();

        assertThat(get("/readyz")).isEqualTo("ok\n");
        awaitMetrics(
                "rrs_operator_set_nodes_ready{namespace=\"" + namespace + "\",set=\"cache\"} 1.0",
                "rrs_operator_failovers_total{kind=\"bootstrap\",outcome=\"completed\"} 1.0");
    }

    /// Waits for an interval without API writes. It need not be the first: a write may still be in flight, and a
    /// late probe reply causes a status write too.
    private void assertNothingIsWritten() {
        await("a window without a write")
                .atMost(TIMEOUT)
                .pollDelay(ZERO)
                .pollInterval(QUIET_PERIOD)
                .until(() -> set.versions() + writes(), new UnchangedCheck()::holds);
    }

    /// Polls, because a metric is updated shortly after the write that it counts.
    private void awaitMetrics(String... lines) {
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(get("/metrics")).contains(lines));
    }

    private static final class UnchangedCheck {
        private String last = "";

        boolean holds(String now) {
            boolean isSame = now.equals(last);
            last = now;
            return isSame;
        }
    }

    private String writes() throws IOException, InterruptedException {
        return String.join(
                "\n",
                get("/metrics")
                        .lines()
                        .filter(line -> line.startsWith("rrs_operator_writes_total"))
                        .toList());
    }

    private String get(String path) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + operator.port() + path))
                                    .build(),
                            HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }

    /// Starts an operator without leader election: it either runs alone, or the test is about concurrent operators.
    private OperatorProcess operator(String pod) throws IOException {
        KubernetesClient own = new KubernetesClientBuilder()
                .withConfig(client().getConfiguration())
                .withKubernetesSerialization(ClusterClient.serialization())
                .build();
        OperatorProcess process = new OperatorProcess(
                new OperatorSettings(Set.of(namespace), image, "operator:1", false, "lease", namespace, 0), own, pod);
        process.start();
        return process;
    }

    private static KubernetesClient client() {
        return SERVER.client();
    }
}
