package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.BindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.desired.NodeSecret;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Tests the environment of a running set's pods: Kubernetes nodes, sidecars and addresses. Uses a real API server and
/// real data nodes.
final class PodEnvironmentIT {
    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final KubernetesClient client = SERVER.client();

    @Test
    void a_set_respects_zones_and_taints_and_survives_an_invalid_pod_template(@TempDir Path disks) throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(client, "hosted", disks)) {
            OperatedSet set = here.set();
            set.create("{durability: Quorum, topology: {type: Tree, maxFanOut: 1}}");
            set.awaitRunning();
            List<String> pods = here.podUids();
            String master = set.master();
            List<String> replicas = set.roles().keySet().stream()
                    .filter(name -> !name.equals(master))
                    .toList();
            assertThat(here.call(master, "SET", "key", "kept")).isEqualTo("OK");

            schedule(master, "north");
            schedule(replicas.getFirst(), "south");
            schedule(replicas.getLast(), "north");
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(set.status().nodes())
                            .extracting(node -> node.upstream() + ">" + node.name())
                            .contains(
                                    master + ">" + replicas.getLast(), replicas.getLast() + ">" + replicas.getFirst()));

            refuseATemplate(here);

            client.nodes()
                    .withName("under-" + replicas.getFirst())
                    .edit(host -> host.edit()
                            .editSpec()
                            .withUnschedulable(true)
                            .endSpec()
                            .build());
            client.nodes()
                    .withName("under-" + master)
                    .edit(host -> host.edit()
                            .editSpec()
                            .addNewTaint("NoSchedule", "spot-reclaim", null, null)
                            .endSpec()
                            .build());
            await().atMost(TIMEOUT)
                    .until(() -> replicas.getLast().equals(set.status().master()));
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(here.call(replicas.getLast(), "GET", "key"))
                            .isEqualTo("kept"));
            assertThat(here.podUids()).isEqualTo(pods);
        }
    }

    private static void refuseATemplate(OperatedNamespace here) {
        here.set()
                .patch(
                        "{podTemplate: {containers: [{name: a, image: a, volumeMounts: [{name: none, mountPath: /a}]}]}}");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(here.eventMessages("RollingUpdateHalted"))
                        .anyMatch(why ->
                                why.startsWith("spec.podTemplate: expected") && why.contains("volumeMounts[0].name")));

        here.set().patch("{podTemplate: {containers: [{name: a, image: a, comand: [b]}]}}");
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(here.eventMessages("ReconcileFailed")).anyMatch(why -> why.contains("comand")));
    }

    @Test
    void the_operator_works_without_permission_to_read_kubernetes_nodes(@TempDir Path disks) throws IOException {
        String name = "confined";
        create("""
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRoleBinding
                metadata: {name: confined}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: confined}
                subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: confined}]
                """);
        create(new CommittedFile("config/rbac/operator.yaml")
                .text()
                .split("---", -1)[0]
                .replace("redisreplicaset-operator", name));
        try (OperatedNamespace here =
                OperatedNamespace.open(client, name, disks, as -> as.withImpersonateUsername(name))) {
            here.set()
                    .create("{replicas: 1, services: {type: LoadBalancer, ipFamilies: [IPv4]},"
                            + " podTemplate: {containers: [{name: beside, image: a, args: [b]}]}}");
            here.set().awaitRunning();
            assertThat(here.pods()
                            .getFirst()
                            .getSpec()
                            .getContainers()
                            .getLast()
                            .getArgs())
                    .containsExactly("b");

            StatusPatches.assignLoadBalancer(client.services().inNamespace(name).withName("cache"), "lb.example.com");
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .untilAsserted(
                            () -> assertThat(NodeSecret.password(here.secret("cache-connection"), "external-host"))
                                    .contains("lb.example.com"));
            assertThat(here.eventMessages("ReconcileFailed")).noneMatch(why -> why.contains("podTemplate"));
        }
    }

    /// Binds the pod to a new Kubernetes node in the zone, as a scheduler would.
    private void schedule(String pod, String zone) {
        create("{apiVersion: v1, kind: Node, metadata: {name: under-%s, labels: {topology.kubernetes.io/zone: %s}}}"
                .formatted(pod, zone));
        client.raw(
                "/api/v1/namespaces/hosted/pods/" + pod + "/binding",
                "POST",
                new BindingBuilder()
                        .withNewMetadata()
                        .withName(pod)
                        .endMetadata()
                        .withNewTarget()
                        .withKind("Node")
                        .withName("under-" + pod)
                        .endTarget()
                        .build());
    }

    private void create(String yaml) {
        client.resource("---\n" + yaml).create();
    }
}
