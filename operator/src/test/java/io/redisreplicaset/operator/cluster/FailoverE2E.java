package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Fails the master in several ways and checks that no acknowledged write is lost. [ClusterBench] measures the write
/// gaps.
final class FailoverE2E {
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
    void a_killed_process() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set).kill();

        set.awaitReasons("FailoverStarted", "FailoverCompleted");
    }

    @Test
    void a_deleted_pod() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set).deletePod();

        set.awaitReasons("SwitchoverCompleted");
    }

    @Test
    void a_pod_that_is_gone_at_once() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set).deletePodByForce();
    }

    @Test
    void a_frozen_process() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set).freeze();
    }

    @Test
    void a_frozen_process_does_not_come_back_as_master() throws IOException, InterruptedException {
        String master = set.master();
        try (PacedWriter writer = set.writer().warmedUp()) {
            CLUSTER.signal(CLUSTER.namespace(), master, "STOP");
            await().atMost(UserSet.TIMEOUT).until(() -> !master.equals(set.master()));
            CLUSTER.signal(CLUSTER.namespace(), master, "CONT");

            set.awaitRunning(3);
            assertThat(set.master()).isNotEqualTo(master);
            await().atMost(UserSet.TIMEOUT)
                    .untilAsserted(() -> assertThat(set.upstreams()).containsKey(master));
            assertThat(writer.lost()).isEmpty();
        }
    }

    @Test
    void an_unready_master_that_its_replicas_reach_stays_master() throws IOException, InterruptedException {
        String master = set.master();
        long epoch = set.status().epoch();

        CLUSTER.kubectl("patch", "pod", master, "--subresource", "status", "--patch", """
                {"status": {"conditions": [{"type": "Ready", "status": "False", "reason": "Tested"}]}}""");

        await().during(Duration.ofSeconds(3)).atMost(UserSet.TIMEOUT).untilAsserted(() -> {
            assertThat(set.master()).isEqualTo(master);
            assertThat(set.status().epoch()).isEqualTo(epoch);
        });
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
