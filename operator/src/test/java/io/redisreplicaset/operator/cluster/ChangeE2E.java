package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Changes a running set while a client writes to it, and checks that no acknowledged write is lost.
final class ChangeE2E {
    @RegisterExtension
    static final KubernetesCluster CLUSTER = KubernetesCluster.withShortLivedNodes();

    private final UserSet set = CLUSTER.set("ledger");

    @BeforeAll
    static void apply() throws IOException, InterruptedException {
        CLUSTER.set("ledger").apply("{replicas: 3, durability: Quorum, terminationGracePeriodSeconds: 10}");
    }

    @BeforeEach
    void awaitHealthy() {
        set.awaitRunning(3);
    }

    @Test
    void kubectl_scales_a_set_up_and_down() throws IOException, InterruptedException {
        try (PacedWriter writer = set.writer()) {
            CLUSTER.kubectl("scale", "rrs", "ledger", "--replicas=5");
            set.awaitRunning(5);
            CLUSTER.kubectl("scale", "rrs", "ledger", "--replicas=3");
            set.awaitRunning(3);

            assertThat(writer.lost()).isEmpty();
        }
        set.awaitReasons("ScaledUp", "ScaledDown", "VotersChanged", "NodeDeleted");
    }

    @Test
    void scaling_down_can_remove_the_master_pod() throws IOException, InterruptedException {
        CLUSTER.kubectl("scale", "rrs", "ledger", "--replicas=4");
        set.awaitRunning(4);
        set.makeMaster("ledger-3");

        try (PacedWriter writer = set.writer()) {
            CLUSTER.kubectl("scale", "rrs", "ledger", "--replicas=3");
            set.awaitRunning(3);

            assertThat(set.master()).isNotEqualTo("ledger-3");
            assertThat(writer.lost()).isEmpty();
        }
    }

    @Test
    void the_replication_topology_changes_from_star_to_chain_and_back_without_restarting_pods()
            throws IOException, InterruptedException {
        set.makeMaster("ledger-0");
        List<String> pods = set.podUids();

        set.patch("{\"topology\": {\"type\": \"Chain\"}}");
        await().atMost(UserSet.TIMEOUT)
                .untilAsserted(() ->
                        assertThat(set.upstreams()).isEqualTo(Map.of("ledger-1", "ledger-0", "ledger-2", "ledger-1")));
        set.patch("{\"topology\": {\"type\": \"Star\"}}");
        await().atMost(UserSet.TIMEOUT)
                .untilAsserted(() ->
                        assertThat(set.upstreams()).isEqualTo(Map.of("ledger-1", "ledger-0", "ledger-2", "ledger-0")));

        assertThat(set.podUids()).isEqualTo(pods);
    }

    @Test
    void the_switchover_annotation_promotes_another_node() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set).switchOver().withoutALostConnection();

        set.awaitReasons("SwitchoverStarted", "SwitchoverCompleted");
    }

    @Test
    void a_sentinel_client_keeps_its_connection_across_a_switchover() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set, set::sentinelWriter).switchOver().withoutALostConnection();
    }

    @Test
    void a_switchover_to_a_nonexistent_pod_fails_and_its_annotation_is_removed()
            throws IOException, InterruptedException {
        String master = set.master();

        set.requestSwitchover("ledger-7");

        assertThat(set.master()).isEqualTo(master);
        set.awaitReasons("SwitchoverFailed");
    }

    @Test
    void a_configuration_change_is_applied_by_a_rolling_update() throws IOException, InterruptedException {
        List<String> pods = set.podUids();

        new DisruptionRounds(CLUSTER, set).rollingUpdate();

        assertThat(set.podUids()).hasSize(3).doesNotContainAnyElementsOf(pods);
        set.awaitReasons("RollingUpdateStarted", "RollingUpdateCompleted");
    }

    @Test
    void invalid_config_stops_at_the_first_node_and_emits_an_event() throws IOException, InterruptedException {
        String before = CLUSTER.kubectl("get", "rrs", "ledger", "--output", "jsonpath={.spec.config}");
        set.patch("{\"config\": {\"transport\": \"pigeon\"}}");

        await().atMost(UserSet.TIMEOUT)
                .untilAsserted(() -> assertThat(set.events())
                        .anySatisfy(event -> assertThat(event.getMessage()).contains("code 1", "transport")));
        await().atMost(UserSet.TIMEOUT)
                .untilAsserted(() -> assertThat(set.pods().stream()
                                .filter(pod -> Readiness.getInstance().isReady(pod)))
                        .hasSize(2));

        set.patch("{\"config\": " + (before.isEmpty() ? "null" : "{\"transport\": null}") + "}");
        set.awaitRunning(3);
    }

    @Test
    void a_label_reaches_the_pods_without_a_restart() throws IOException, InterruptedException {
        List<String> pods = set.podUids();

        set.patch("{\"podLabels\": {\"team\": \"books\"}}");

        await().atMost(UserSet.TIMEOUT)
                .untilAsserted(() -> assertThat(set.pods())
                        .hasSize(3)
                        .allSatisfy(
                                pod -> assertThat(pod.getMetadata().getLabels()).containsEntry("team", "books")));
        assertThat(set.podUids()).isEqualTo(pods);
    }
}
