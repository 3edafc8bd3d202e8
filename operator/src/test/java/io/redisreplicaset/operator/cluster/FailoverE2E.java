package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/// Fails the master in several ways and checks that no acknowledged write is lost. [ClusterBench] measures the write
/// gaps.
@Isolated("kills the operator")
final class FailoverE2E {
    private static final Duration OVER_TWO_DETECTION_TIMEOUTS = Duration.ofSeconds(5);

    @RegisterExtension
    static final KubernetesCluster CLUSTER = new KubernetesCluster();

    private final UserSet set = CLUSTER.set("orders");

    @BeforeAll
    static void apply() throws IOException, InterruptedException {
        // Use Quorum, because the tests require that no acknowledged write is lost.
        CLUSTER.set("orders").apply("{replicas: 3, durability: Quorum, terminationGracePeriodSeconds: 10}");
    }

    @BeforeEach
    void awaitHealthy() {
        set.awaitRunning(3);
    }

    @Test
    void killing_the_master_process_causes_a_failover() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set).kill();

        set.awaitReasons("FailoverStarted", "FailoverCompleted");
    }

    @Test
    void deleting_the_master_pod_causes_a_switchover() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set).deletePod();

        set.awaitReasons("SwitchoverCompleted");
    }

    @Test
    void the_set_recovers_after_the_master_pod_is_force_deleted() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set).deletePodByForce();
    }

    @Test
    void a_frozen_process_is_replaced_and_comes_back_as_a_replica() throws IOException, InterruptedException {
        AtomicReference<String> frozen = new AtomicReference<>();

        new DisruptionRounds(CLUSTER, set).preparedBy(frozen::set).freeze();

        assertThat(set.master()).isNotEqualTo(frozen.get());
        await().atMost(UserSet.TIMEOUT)
                .untilAsserted(() -> assertThat(set.upstreams()).containsKey(frozen.get()));
    }

    @Test
    void a_master_whose_pod_is_unready_stays_master_if_its_replicas_can_reach_it()
            throws IOException, InterruptedException {
        String master = set.awaitIntactVoters(3).master();
        long epoch = set.status().epoch();

        try (UnreadyPod unready = new UnreadyPod(CLUSTER, master)) {
            unready.start();

            await().during(OVER_TWO_DETECTION_TIMEOUTS).atMost(UserSet.TIMEOUT).untilAsserted(() -> {
                assertThat(Readiness.isPodReady(set.pod(master))).isFalse();
                assertThat(set.status().nodes())
                        .as("the operator's view")
                        .anyMatch(node -> node.name().equals(master) && !node.ready());
                assertThat(set.master()).isEqualTo(master);
                assertThat(set.status().epoch()).isEqualTo(epoch);
            });
        }
        set.awaitIntactVoters(3);
    }

    @Test
    void a_master_that_dies_while_no_operator_runs_is_replaced_by_the_next_operator()
            throws IOException, InterruptedException {
        String master = set.master();
        List<String> operators = CLUSTER.operator().awaitAllReady();
        try (PacedWriter writer = set.writer().warmedUp()) {
            for (String operator : operators) {
                CLUSTER.signal(InstalledOperator.NAMESPACE, operator, "STOP");
            }
            CLUSTER.signal(CLUSTER.namespace(), master, "KILL");
            for (String operator : operators) {
                CLUSTER.signal(InstalledOperator.NAMESPACE, operator, "KILL");
            }
            int before = writer.acknowledgedCount();

            await().atMost(UserSet.TIMEOUT).until(() -> writer.acknowledgedCount() > before + 100);
            set.awaitRunning(3);
            assertThat(writer.lost()).isEmpty();
        }
    }
}
