package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Write gaps through the Service when a master fails or is changed. Run by `config/bench/cluster`.
final class ClusterBench {
    /// The limits are two to three times what an otherwise idle machine shows.
    private static final Duration MAX_FAILOVER = Duration.ofSeconds(1);

    private static final Duration MAX_SWITCHOVER = Duration.ofMillis(500);

    /// The default of `spec.failover.detectionTimeoutMillis`.
    private static final Duration DETECTION = Duration.ofSeconds(2);

    /// Longer than the interval at which the operator reconciles an idle set.
    private static final Duration IDLE = Duration.ofSeconds(65);

    @RegisterExtension
    static final KubernetesCluster CLUSTER = KubernetesCluster.withWarmUp();

    private final UserSet set = CLUSTER.set("orders");

    @BeforeAll
    static void apply() throws IOException, InterruptedException {
        CLUSTER.set("orders").apply("{replicas: 3, durability: Quorum, terminationGracePeriodSeconds: 10}");
    }

    @Test
    void measures_failover_after_the_master_process_is_killed() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set).kill().report("kill -9", MAX_FAILOVER);
    }

    @Test
    void measures_failover_for_a_sentinel_client_after_the_master_is_killed() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set, set::sentinelWriter).kill().report("kill -9, by Sentinel", MAX_FAILOVER);
    }

    @Test
    void measures_downtime_after_the_master_pod_is_deleted() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set).deletePod().report("pod deleted", MAX_FAILOVER);
    }

    @Test
    void measures_downtime_after_the_master_pod_is_force_deleted() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set).deletePodByForce().report("pod deleted by force", MAX_FAILOVER);
    }

    @Test
    void measures_failover_after_the_master_process_is_frozen() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set).freeze().report("frozen master", DETECTION.plus(MAX_FAILOVER));
    }

    @Test
    void measures_downtime_during_a_switchover() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set)
                .switchOver()
                .withoutALostConnection()
                .report("planned switchover", MAX_SWITCHOVER);
    }

    @Test
    void measures_downtime_during_a_rolling_update() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set).rollingUpdate().report("rolling update", MAX_SWITCHOVER);
    }

    @Test
    void an_idle_set_is_reconciled_once_a_minute_without_a_write() throws IOException, InterruptedException {
        IdleWindow window = IdleWindow.awaitSilent(CLUSTER, set.awaitRunning(3), IDLE);

        System.out.println("figure  operator at rest: " + CLUSTER.operator().workingSetBytes() / 1024 / 1024 + " MiB");
        assertThat(window.reconciles())
                .as("the requested reconcile and a periodic one")
                .isGreaterThanOrEqualTo(2);
    }
}
