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
    static final KubernetesCluster CLUSTER = new KubernetesCluster();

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
    void scaled_up_and_down_by_kubectl() throws IOException, InterruptedException {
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
    void scaled_down_although_the_master_is_the_one_to_go() throws IOException, InterruptedException {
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
    void from_star_to_chain_and_back_without_a_restart() throws IOException, InterruptedException {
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
    void another_master_by_annotation() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set).switchOver().withoutALostConnection();

        set.awaitReasons("SwitchoverStarted", "SwitchoverCompleted");
    }

    @Test
    void a_client_that_asked_the_sentinel_port_keeps_its_connection() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set, set::sentinelWriter).switchOver().withoutALostConnection();
    }

    @Test
    void a_master_that_cannot_be_is_refused_and_the_annotation_goes() throws IOException, InterruptedException {
        String master = set.master();

        set.requestSwitchover("ledger-7");

        assertThat(set.master()).isEqualTo(master);
        set.awaitReasons("SwitchoverFailed");
    }

    @Test
    void configured_anew_by_a_rolling_update() throws IOException, InterruptedException {
        List<String> pods = set.podUids();

        new DisruptionRounds(CLUSTER, set).rollingUpdate();

        assertThat(set.podUids()).hasSize(3).doesNotContainAnyElementsOf(pods);
        set.awaitReasons("RollingUpdateStarted", "RollingUpdateCompleted");
    }

    @Test
    void a_configuration_that_a_node_refuses_stops_at_the_first_one_and_says_why()
            throws IOException, InterruptedException {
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
