package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.NodeVolumes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// A Kubernetes node is lost under a `Quorum` set. The API server and the data nodes are real; the test plays the
/// scheduler and the node controller.
final class NodeLossIT {
    private static final Duration TIMEOUT = OperatedSet.TIMEOUT;

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final KubernetesClient client = SERVER.client();

    @AfterEach
    void deleteKubernetesNodes() {
        client.nodes().withLabel("node-loss").delete();
    }

    @Test
    void a_silent_pod_leaves_the_services_and_is_replaced_once_its_node_is_reported_lost(@TempDir Path disks)
            throws IOException {
        try (OperatedNamespace here =
                start("loss-cache", disks, "nodeFailure: {replacePodAfterSeconds: 1}", "a", "b", "c")) {
            OperatedSet set = here.set();
            await().atMost(TIMEOUT).until(() -> faultTolerance(set).equals("VotersSpread"));
            Pod lost = pod(here, set.master());
            String name = lost.getMetadata().getName();

            Runnable powerOn = here.kubelet().lose(lost);

            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(set.master()).isNotEqualTo(name);
                assertThat(set.status().readyReplicas()).isEqualTo(2);
                assertThat(faultTolerance(set)).isEqualTo("VotersMissing");
                assertThat(selectedBy(here, "cache-sentinel")).hasSize(2).doesNotContain(name);
                assertThat(selectedBy(here, "cache-ro")).hasSize(1).doesNotContain(name);
            });
            assertThat(uid(here, name))
                    .as("silence alone replaces no pod")
                    .isEqualTo(lost.getMetadata().getUid());

            setReady(lost.getSpec().getNodeName(), "Unknown");
            await().atMost(TIMEOUT)
                    .until(() -> !here.eventMessages("PodReplaced").isEmpty());
            set.awaitRunning();
            assertThat(uid(here, name)).isNotEqualTo(lost.getMetadata().getUid());

            powerOn.run();
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> here.callAt(lost.getStatus().getPodIP(), "SET", "key", "stale")
                            .matches(".*(READONLY|NOREPLICAS).*"));
            assertThat(here.call(set.master(), "GET", "key")).isEqualTo("value");
        }
    }

    @Test
    void a_pod_on_a_lost_kubernetes_node_receives_a_new_pvc_after_a_delay_and_the_old_pvc_is_kept(@TempDir Path disks)
            throws IOException {
        try (OperatedNamespace here =
                start("loss-disk", disks, "persistence: {enabled: true, size: 1Gi}", "a", "b", "c")) {
            OperatedSet set = here.set();
            String name = replicas(here).getFirst();
            Pod lost = pod(here, name);
            here.kubelet().lose(lost);
            setReady(lost.getSpec().getNodeName(), "Unknown");

            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(set.status().phaseReason())
                        .contains(name + " is on Kubernetes node", "new volume after 600 s");
                assertThat(pod(here, name).getMetadata().getLabels()).doesNotContainKey(Labels.ROLE);
            });
            assertThat(uid(here, name)).isEqualTo(lost.getMetadata().getUid());

            set.patch("{nodeFailure: {replaceVolumeAfterSeconds: 1}}");
            await().atMost(TIMEOUT)
                    .until(() -> !here.eventMessages("VolumeReplaced").isEmpty());
            set.awaitRunning();

            assertThat(NodeVolumes.mountedBy(pod(here, name))).contains("data-" + name + "-r1");
            assertThat(here.call(name, "GET", "key")).isEqualTo("value");
            assertThat(client.persistentVolumeClaims()
                            .inNamespace(set.namespace())
                            .withLabel(Labels.REPLACED)
                            .list()
                            .getItems())
                    .singleElement()
                    .matches(pvc -> pvc.getMetadata().getName().equals("data-" + name) && !pvc.isMarkedForDeletion());
        }
    }

    @Test
    void set_without_a_majority_replaces_no_pod_and_its_service_drops_dead_endpoints(@TempDir Path disks)
            throws IOException {
        try (OperatedNamespace here =
                start("loss-two", disks, "nodeFailure: {replacePodAfterSeconds: 1}", "a", "b", "c")) {
            OperatedSet set = here.set();
            List<String> uids = here.podUids();
            List<Pod> lost = List.of(pod(here, replicas(here).getFirst()), pod(here, set.master()));
            List<Runnable> powerOn = lost.stream().map(here.kubelet()::lose).toList();
            await().atMost(TIMEOUT).until(() -> set.status().readyReplicas() == 1);
            lost.forEach(pod -> {
                setReady(pod.getSpec().getNodeName(), "Unknown");
                setReady(pod, "False");
            });

            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(set.status().phaseReason()).contains("is not replaced while no master");
                assertThat(client.discovery()
                                .v1()
                                .endpointSlices()
                                .inNamespace(set.namespace())
                                .withName("cache-master")
                                .require()
                                .getEndpoints())
                        .isNullOrEmpty();
            });

            lost.forEach(pod -> setReady(pod.getSpec().getNodeName(), "True"));
            lost.forEach(pod -> setReady(pod, "True"));
            powerOn.forEach(Runnable::run);
            set.awaitRunning();
            assertThat(here.podUids()).isEqualTo(uids);
            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(set.masterEndpoint()).isEqualTo(set.master());
                assertThat(selectedBy(here, "cache-sentinel")).hasSize(3);
                assertThat(here.call(set.master(), "GET", "key")).isEqualTo("value");
            });
        }
    }

    @Test
    void two_voters_sharing_a_kubernetes_node_are_reported_and_spread_out_when_a_node_is_added(@TempDir Path disks)
            throws IOException {
        try (OperatedNamespace here =
                start("loss-crowd", disks, "nodeSelector: {node-loss: loss-crowd}", "a", "a", "b")) {
            OperatedSet set = here.set();
            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(faultTolerance(set)).isEqualTo("VotersConcentrated");
                assertThat(here.eventMessages("VotersConcentrated"))
                        .anyMatch(message -> message.contains("cache-0, cache-1 run on Kubernetes node loss-crowd-a"));
            });
            assertThat(here.eventMessages("ReplicaMoved")).isEmpty();
            List<String> uids = here.podUids();

            createKubernetesNode(set.namespace(), "c");

            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(here.eventMessages("ReplicaMoved")).isNotEmpty();
                assertThat(here.podUids()).hasSize(3).isNotEqualTo(uids);
            });
            here.pods().stream()
                    .filter(pod -> pod.getSpec().getNodeName() == null)
                    .forEach(pod -> bind(pod, "c"));
            set.awaitRunning();
            await().atMost(TIMEOUT).until(() -> faultTolerance(set).equals("VotersSpread"));
            assertThat(here.call(set.master(), "GET", "key")).isEqualTo("value");
        }
    }

    /// A running set with one key, whose pods are on these Kubernetes nodes.
    private OperatedNamespace start(String namespace, Path disks, String fields, String... hosts) throws IOException {
        Stream.of(hosts).distinct().forEach(host -> createKubernetesNode(namespace, host));
        OperatedNamespace here = OperatedNamespace.open(client, namespace, disks);
        try {
            here.set().create("{replicas: 3, durability: Quorum, " + fields + "}");
            here.set().awaitRunning();
            // Bind to the shared Kubernetes node last, or the operator would see another one as free in the meantime.
            for (int ordinal = hosts.length - 1; ordinal >= 0; ordinal--) {
                bind(pod(here, "cache-" + ordinal), hosts[ordinal]);
            }
            await().atMost(TIMEOUT)
                    .until(() -> here.call(here.set().master(), "SET", "key", "value")
                            .equals("OK"));
            return here;
        } catch (RuntimeException | AssertionError failed) {
            here.close();
            throw failed;
        }
    }

    private void createKubernetesNode(String namespace, String host) {
        client.resource(new NodeBuilder()
                        .withNewMetadata()
                        .withName(namespace + "-" + host)
                        .addToLabels("node-loss", namespace)
                        .endMetadata()
                        .build())
                .create();
        setReady(namespace + "-" + host, "True");
    }

    private void setReady(String kubernetesNode, String status) {
        client.nodes()
                .withName(kubernetesNode)
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), ready(status));
    }

    private void setReady(Pod pod, String status) {
        client.resource(pod).subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), ready(status));
    }

    private static String ready(String status) {
        return """
                {"status": {"conditions": [{"type": "Ready", "status": "%s"}]}}""".formatted(status);
    }

    private void bind(Pod pod, String host) {
        String namespace = pod.getMetadata().getNamespace();
        String name = pod.getMetadata().getName();
        client.raw(
                "/api/v1/namespaces/" + namespace + "/pods/" + name + "/binding",
                "POST",
                Map.of("metadata", Map.of("name", name), "target", Map.of("name", namespace + "-" + host)));
    }

    private Pod pod(OperatedNamespace here, String name) {
        return client.pods().inNamespace(here.set().namespace()).withName(name).require();
    }

    private String uid(OperatedNamespace here, String name) {
        return pod(here, name).getMetadata().getUid();
    }

    private static List<String> replicas(OperatedNamespace here) {
        String master = here.set().master();
        return here.set().roles().keySet().stream()
                .filter(name -> !name.equals(master))
                .toList();
    }

    private List<String> selectedBy(OperatedNamespace here, String service) {
        String namespace = here.set().namespace();
        Map<String, String> selector = client.services()
                .inNamespace(namespace)
                .withName(service)
                .require()
                .getSpec()
                .getSelector();
        return client.pods().inNamespace(namespace).withLabels(selector).list().getItems().stream()
                .map(pod -> pod.getMetadata().getName())
                .toList();
    }

    private static String faultTolerance(OperatedSet set) {
        return set.status().conditions().stream()
                .filter(condition -> condition.type() == ConditionType.FAULT_TOLERANT)
                .map(SetCondition::reason)
                .findFirst()
                .orElse("");
    }
}
