package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Write gaps through the Service when a master fails or is changed. Run by `config/bench/cluster`,
/// whose scenarios are the names of the methods.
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
    void kill() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set).kill().report("kill -9", MAX_FAILOVER);
    }

    @Test
    void sentinel() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set, set::sentinelWriter).kill().report("kill -9, by Sentinel", MAX_FAILOVER);
    }

    @Test
    void delete() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set).deletePod().report("pod deleted", MAX_FAILOVER);
    }

    @Test
    void force_delete() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set).deletePodByForce().report("pod deleted by force", MAX_FAILOVER);
    }

    @Test
    void freeze() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set).freeze().report("frozen master", DETECTION.plus(MAX_FAILOVER));
    }

    @Test
    void switchover() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set)
                .switchOver()
                .withoutALostConnection()
                .report("planned switchover", MAX_SWITCHOVER);
    }

    @Test
    void update() throws IOException, InterruptedException {
        new DisruptionRounds(CLUSTER, set).rollingUpdate().report("rolling update", MAX_SWITCHOVER);
    }

    @Test
    void idle() throws IOException, InterruptedException {
        IdleWindow window = IdleWindow.awaitSilent(CLUSTER, set.awaitRunning(3), IDLE);

        System.out.println("figure  operator at rest: " + CLUSTER.operator().workingSetBytes() / 1024 / 1024 + " MiB");
        assertThat(window.reconciles())
                .as("the requested reconcile and a periodic one")
                .isGreaterThanOrEqualTo(2);
    }
}
