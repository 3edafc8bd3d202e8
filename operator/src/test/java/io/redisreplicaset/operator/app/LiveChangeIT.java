package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.RealNode;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.desired.NodePorts;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.desired.PodResize;
import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.node.TestNodeClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Changes the settings, users, passwords and resources of a running set, with a real API server and real data nodes.
final class LiveChangeIT {
    private static final String NAMESPACE = "live";
    private static final String SHOP = "users: [{name: shop, rules: '~cart:* +get', secretRef: {name: shop}}]";

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    private final KubernetesClient client = SERVER.client();
    private final OperatedSet set = new OperatedSet(client, NAMESPACE);

    @Test
    void config_changes_reach_running_nodes_and_survive_operator_and_node_restarts(@TempDir Path disks)
            throws IOException {
        CommittedCrd.apply(client, CommittedCrd.read());
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(NAMESPACE)
                        .endMetadata()
                        .build())
                .create();
        List.of("cache-auth", "cache-internal", "shop").forEach(name -> putPassword(name, name + "-1"));
        try (FakeKubelet kubelet = new FakeKubelet(client, NAMESPACE, RealNode.PROGRAM, disks)) {
            List<String> pods;
            try (OperatorProcess _ = operator()) {
                set.create(spec("config: {hz: '20'}"));
                set.awaitRunning();
                pods = podUids();
                refuseASettingAndAddAUser();
                rotateAll();
            }
            restartWithoutAnOperator(kubelet);
            try (OperatorProcess _ = operator()) {
                endTheGraceAndRemoveTheUser();
                resize();
                assertThat(podUids()).isEqualTo(pods);
                resizeAsTheApiServerRefuses();
            }
        }
    }

    private void refuseASettingAndAddAUser() {
        set.edit(spec("config: {hz: often}, auth: {" + SHOP + "}"));

        awaitCondition("refuses spec.config[hz]");
        awaitAll("default cache-auth-1", "CONFIG GET hz", "hz 20");
        awaitAll("shop shop-1", "GET order:1", "-NOPERM");
    }

    private void rotateAll() {
        List.of("cache-auth", "cache-internal", "shop").forEach(name -> putPassword(name, name + "-2"));
        set.edit(spec("config: {timeout: '900'}, auth: {" + SHOP + "}"));

        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10)).until(() -> {
            Secret connection = client.secrets()
                    .inNamespace(NAMESPACE)
                    .withName("cache-connection")
                    .require();
            String published = NodeSecret.password(connection, "password").orElseThrow();
            assertThat(callAll("default " + published, "PING")).containsOnly("PONG");
            return published.equals("cache-auth-2");
        });
        awaitCondition("have the desired");
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(set.reasons())
                        .contains("ConfigRejected", "ConfigApplied", "SecretRotated")
                        .doesNotContain("NodeRestarted"));
    }

    /// Restarts a replica whose mounted Secret files still have their content from pod creation.
    private void restartWithoutAnOperator(FakeKubelet kubelet) {
        kubelet.kill(set.master().equals("cache-1") ? "cache-2" : "cache-1");
        await().atMost(TIMEOUT)
                .until(() -> pods().anyMatch(pod ->
                        pod.getStatus().getContainerStatuses().getFirst().getRestartCount() > 0));

        awaitAll("default cache-auth-2", "CONFIG GET hz timeout", "hz 10 timeout 900");
        awaitAll("default cache-auth-1", "PING", "PONG");
        awaitAll("shop shop-2", "GET order:1", "-NOPERM");
        awaitAll("replicaset cache-internal-1", "PING", "-WRONGPASS");
        awaitAll("replicaset cache-internal-2", "PING", "PONG");
    }

    private void endTheGraceAndRemoveTheUser() {
        set.edit(spec("auth: {rotationGraceSeconds: 0}"));

        awaitAll("default cache-auth-1", "PING", "-WRONGPASS");
        awaitAll("shop shop-2", "PING", "-WRONGPASS");
        awaitAll("default cache-auth-2", "CONFIG GET timeout", "timeout 0");
        await("the restarted node logs in at its master")
                .atMost(TIMEOUT)
                .until(() -> callAll("default cache-auth-2", "INFO replication")
                        .toString()
                        .contains("connected_slaves:2"));
    }

    private void resize() {
        set.awaitRunning();
        String revision = set.status().revision();

        set.edit("resources: {limits: {memory: 600Mi, ephemeral-storage: 1Gi}}");

        await().atMost(TIMEOUT)
                .until(() -> !Objects.equals(revision, set.status().revision()));
        await().atMost(TIMEOUT).until(() -> set.status().updatedReplicas() == 3);
        assertThat(set.reasons()).doesNotContain("RollingUpdateStarted");
        assertThat(pods())
                .allSatisfy(pod -> assertThat(pod.getSpec()
                                .getContainers()
                                .getFirst()
                                .getResources()
                                .getLimits())
                        .containsEntry("memory", new Quantity("600Mi")));
    }

    private void resizeAsTheApiServerRefuses() {
        set.edit("resources: {limits: {memory: 600Mi, ephemeral-storage: 2Gi}}");

        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(set.reasons()).contains("NodeResized", "RestartRequired", "RollingUpdateStarted"));
        assertThat(pods()).anyMatch(pod -> !pod.getMetadata().getAnnotations().containsKey(PodResize.BASE_REVISION));
    }

    private static String spec(String fields) {
        return "{resources: {limits: {memory: 512Mi, ephemeral-storage: 1Gi}}, " + fields + "}";
    }

    private void awaitCondition(String words) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(set.status().conditions())
                        .anyMatch(each -> each.type() == ConditionType.CONFIG_APPLIED
                                && each.message().contains(words)));
    }

    private void awaitAll(String login, String command, String beginning) {
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() ->
                        assertThat(callAll(login, command)).hasSize(3).allMatch(reply -> reply.startsWith(beginning)));
    }

    /// Returns each data node's reply to the command, or its AUTH error.
    private List<String> callAll(String login, String command) throws IOException {
        List<String> replies = new ArrayList<>();
        for (Pod pod : pods().toList()) {
            try (NodeConnection open =
                    NodeConnection.open(pod.getStatus().getPodIP(), NodePorts.REDIS, List.of(), TIMEOUT)) {
                String admitted = TestNodeClient.ask(open, ("AUTH " + login).split(" ", -1));
                replies.add(admitted.equals("OK") ? TestNodeClient.ask(open, command.split(" ", -1)) : admitted);
            }
        }
        return replies;
    }

    private Stream<Pod> pods() {
        return client.pods().inNamespace(NAMESPACE).list().getItems().stream();
    }

    private List<String> podUids() {
        return pods().map(pod -> pod.getMetadata().getUid()).toList();
    }

    private void putPassword(String name, String password) {
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(NAMESPACE)
                        .endMetadata()
                        .addToStringData("password", password)
                        .build())
                .serverSideApply();
    }

    private OperatorProcess operator() throws IOException {
        KubernetesClient own = new KubernetesClientBuilder()
                .withConfig(client.getConfiguration())
                .withKubernetesSerialization(ClusterClient.serialization())
                .build();
        OperatorProcess process = new OperatorProcess(
                new OperatorSettings(Set.of(NAMESPACE), "node:1", "operator:1", false, "lease", NAMESPACE, 0),
                own,
                "operator");
        process.start();
        return process;
    }
}
