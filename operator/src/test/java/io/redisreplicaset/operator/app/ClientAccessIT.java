package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.desired.NodePorts;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The Services, metadata and default user of one running set change, over a real API server and real data nodes.
final class ClientAccessIT {
    private static final String NAMESPACE = "access";
    private static final String BASE = "persistence: {enabled: true, size: 1Gi}, networkPolicy: {enabled: true}";
    private static final String OPEN = "auth: {defaultUser: {passwordless: true, rules: '~* &* +@all -flushall'}}";

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final KubernetesClient client = SERVER.client();
    private final OperatedSet set = new OperatedSet(client, NAMESPACE);

    @Test
    void changing_services_labels_or_the_default_user_restarts_no_pod(@TempDir Path disks) throws IOException {
        try (OperatedNamespace here = OperatedNamespace.open(client, NAMESPACE, disks)) {
            set.create("{replicas: 1, %s, %s}".formatted(BASE, OPEN));
            set.awaitRunning();
            assertThat(anonymously("cache-0", "SET", "key", "kept")).isEqualTo("OK");
            await().atMost(TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(selectedBy(here, "cache-ro")).containsExactly("cache-0"));

            set.patch("{replicas: 2}");
            await().atMost(TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(selectedBy(here, "cache-ro")).containsExactly("cache-1"));
            set.awaitRunning();
            List<String> pods = here.podUids();

            addServicesAndMetadata(here);
            followASwitchoverWhileALabelIsRefused(here);
            removeEverything(here);
            assertThat(here.podUids()).isEqualTo(pods);
        }
    }

    private void addServicesAndMetadata(OperatedNamespace here) throws IOException {
        client.resource(new ServiceBuilder()
                        .withNewMetadata()
                        .withName("taken")
                        .withNamespace(NAMESPACE)
                        .endMetadata()
                        .withNewSpec()
                        .addNewPort()
                        .withPort(80)
                        .endPort()
                        .endSpec()
                        .build())
                .create();
        set.patch("""
                {inheritedMetadata: {labels: {team: shop}, annotations: {cost: center}},
                 pvcMetadata: {labels: {backup: daily}},
                 services: {masterAliases: [taken, redis], allNodes: {type: LoadBalancer}}}""");

        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(children()).allSatisfy(child -> {
                assertThat(child.getMetadata().getLabels()).containsEntry("team", "shop");
                assertThat(child.getMetadata().getAnnotations()).containsEntry("cost", "center");
            });
            assertThat(pvcs())
                    .hasSize(2)
                    .allMatch(pvc -> pvc.getMetadata().getLabels().containsKey("backup"));
            assertThat(serviceNames()).contains("redis", "cache-all");
            assertThat(client.v1().events().inNamespace(NAMESPACE).list().getItems())
                    .anyMatch(event -> event.getMessage().contains("Service taken"));
        });
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(selectedBy(here, "cache-all")).containsExactlyInAnyOrder("cache-0", "cache-1"));
        assertThat(anonymously("cache-1", "SET", "key", "proxied")).isEqualTo("OK");
        assertThat(anonymously("cache-1", "FLUSHALL")).startsWith("-NOPERM");
        assertThat(anonymously("cache-1", "REPLICASET", "PROFILE")).startsWith("-NOPERM");
        assertThat(anonymously("cache-1", "AUTH", "default", "anything")).isEqualTo("OK");

        StatusPatches.assignLoadBalancer(
                client.services().inNamespace(NAMESPACE).withName("cache-all"), "lb.example.com");
        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(NodeSecret.password(here.secret("cache-connection"), "external-host"))
                    .contains("lb.example.com");
            assertThat(anonymously("cache-1", "CONFIG", "GET", "replicaset-proxy-persistent"))
                    .endsWith("yes");
        });
    }

    /// The CRD accepts the label's key, and the API server refuses it on every object, as an admission policy might.
    private void followASwitchoverWhileALabelIsRefused(OperatedNamespace here) {
        assertThat(selectedBy(here, "redis")).containsExactly("cache-0");
        set.patch("{inheritedMetadata: {labels: {example..com/tier: gold}}}");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(here.eventMessages("ReconcileFailed"))
                        .anyMatch(message -> message.contains("example..com/tier")));

        set.annotate("switchover-to", "cache-1");

        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(selectedBy(here, "redis")).containsExactly("cache-1");
            assertThat(set.masterEndpoint()).isEqualTo("cache-1");
        });
        assertThat(children())
                .allSatisfy(child -> assertThat(child.getMetadata().getLabels()).containsEntry("team", "shop"));
    }

    private void removeEverything(OperatedNamespace here) throws IOException {
        client.resource(pvcs().getFirst())
                .unlock()
                .edit(pvc -> pvc.edit()
                        .editMetadata()
                        .addToLabels("foreign", "stays")
                        .endMetadata()
                        .build());

        set.edit("{replicas: 2, %s}".formatted(BASE));

        await().atMost(TIMEOUT).ignoreExceptionsInstanceOf(IOException.class).untilAsserted(() -> {
            assertThat(serviceNames())
                    .containsExactlyInAnyOrder("cache", "cache-ro", "cache-nodes", "cache-sentinel", "taken");
            assertThat(children()).allSatisfy(child -> {
                assertThat(child.getMetadata().getLabels()).doesNotContainKeys("team", "backup");
                assertThat(child.getMetadata().getAnnotations()).doesNotContainKey("cost");
            });
            assertThat(anonymously("cache-0", "GET", "key")).startsWith("-NOAUTH");
            assertThat(here.call("cache-0", "GET", "key")).isEqualTo("proxied");
            assertThat(here.call("cache-0", "CONFIG", "GET", "protected-mode")).endsWith("yes");
        });
        assertThat(pvcs().getFirst().getMetadata().getLabels()).containsEntry("foreign", "stays");
    }

    private List<PersistentVolumeClaim> pvcs() {
        return client.persistentVolumeClaims().inNamespace(NAMESPACE).list().getItems();
    }

    private List<HasMetadata> children() {
        return Stream.concat(set.objects().stream(), pvcs().stream())
                .filter(object -> object.getMetadata().getName().matches("(data-)?cache.*|redis"))
                .toList();
    }

    private List<String> serviceNames() {
        return client.services().inNamespace(NAMESPACE).list().getItems().stream()
                .map(service -> service.getMetadata().getName())
                .toList();
    }

    /// The pods that the EndpointSlice controller and `kubectl port-forward` would find for a Service.
    private List<String> selectedBy(OperatedNamespace here, String service) {
        Map<String, String> selector = client.services()
                .inNamespace(NAMESPACE)
                .withName(service)
                .require()
                .getSpec()
                .getSelector();
        return here.pods().stream()
                .filter(pod -> pod.getMetadata().getLabels().entrySet().containsAll(selector.entrySet()))
                .map(pod -> pod.getMetadata().getName())
                .toList();
    }

    /// Sends a command to the master port of a pod, without logging in.
    private String anonymously(String pod, String... words) throws IOException {
        String address = client.pods()
                .inNamespace(NAMESPACE)
                .withName(pod)
                .require()
                .getStatus()
                .getPodIP();
        try (NodeConnection connection = NodeConnection.open(address, NodePorts.MASTER, List.of(), TIMEOUT)) {
            return TestNodeClient.ask(connection, words);
        }
    }
}
