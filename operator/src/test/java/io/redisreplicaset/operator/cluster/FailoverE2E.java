package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

/// What kills a master, and how long its clients notice.
final class FailoverE2E {
    /// Twice what a machine that has nothing else to do shows: `config/bench/cluster`.
    private static final Duration BAR = Duration.ofSeconds(1);

    /// The default of `spec.failover.detectionTimeoutMillis`.
    private static final Duration DETECTION = Duration.ofSeconds(2);

    /// A frozen master says nothing at all: its clients have to find out by themselves.
    private static final int IMPATIENT_MILLIS = 200;

    private static final Duration WARM_UP = Duration.ofSeconds(1);

    @RegisterExtension
    static final KubernetesCluster CLUSTER = new KubernetesCluster();

    private final UserSet set = CLUSTER.set("orders");

    @BeforeAll
    static void apply() throws IOException, InterruptedException {
        // Nothing acknowledged may be lost by any of this.
        CLUSTER.set("orders").apply("{replicas: 3, durability: Quorum, terminationGracePeriodSeconds: 10}");
    }

    @BeforeEach
    void isWhole() {
        set.awaitRunning(3);
    }

    @Test
    void a_killed_process() throws IOException, InterruptedException {
        new Rounds(CLUSTER, set)
                .strike(master -> CLUSTER.signal(CLUSTER.namespace(), master, "KILL"))
                .report("kill -9", BAR);

        set.awaitReasons("FailoverStarted", "FailoverCompleted");
    }

    @Test
    @EnabledIfSystemProperty(named = "rrs.e2e.rounds", matches = ".+", disabledReason = "for config/bench/cluster")
    void a_client_of_the_sentinel_ports_follows_a_kill() throws IOException, InterruptedException {
        new Rounds(CLUSTER, set, set::sentinelWriter)
                .strike(master -> CLUSTER.signal(CLUSTER.namespace(), master, "KILL"))
                .report("kill -9, by Sentinel", BAR);
    }

    @Test
    void a_deleted_pod() throws IOException, InterruptedException {
        new Rounds(CLUSTER, set)
                .strike(master -> CLUSTER.kubectl("delete", "pod", master, "--wait=false"))
                .report("pod deleted", BAR);

        set.awaitReasons("SwitchoverCompleted");
    }

    @Test
    void a_pod_that_is_gone_at_once() throws IOException, InterruptedException {
        new Rounds(CLUSTER, set)
                .strike(master ->
                        CLUSTER.kubectl("delete", "pod", master, "--wait=false", "--grace-period=0", "--force"))
                .report("pod deleted by force", BAR);
    }

    @Test
    void a_frozen_process() throws IOException, InterruptedException {
        new Rounds(CLUSTER, set)
                .strike(
                        IMPATIENT_MILLIS,
                        master -> CLUSTER.signal(CLUSTER.namespace(), master, "STOP"),
                        master -> CLUSTER.signal(CLUSTER.namespace(), master, "CONT"))
                .report("frozen master", DETECTION.plus(BAR));
    }

    @Test
    void a_frozen_process_does_not_come_back_as_master() throws IOException, InterruptedException {
        String master = set.master();
        try (PacedWriter writer = writing()) {
            CLUSTER.signal(CLUSTER.namespace(), master, "STOP");
            await().atMost(Duration.ofSeconds(20)).until(() -> !master.equals(set.master()));
            CLUSTER.signal(CLUSTER.namespace(), master, "CONT");

            set.awaitRunning(3);
            assertThat(set.master()).isNotEqualTo(master);
            await().atMost(UserSet.PATIENCE)
                    .untilAsserted(() -> assertThat(set.upstreams()).containsKey(master));
            assertThat(writer.lost()).isEmpty();
        }
    }

    @Test
    void a_master_that_its_replicas_hear_stays_although_it_is_not_ready() throws IOException, InterruptedException {
        String master = set.master();
        long epoch = set.status().epoch();

        CLUSTER.kubectl("patch", "pod", master, "--subresource", "status", "--patch", """
                {"status": {"conditions": [{"type": "Ready", "status": "False", "reason": "Tested"}]}}""");

        await().during(Duration.ofSeconds(3)).atMost(Duration.ofSeconds(10)).untilAsserted(() -> {
            assertThat(set.master()).isEqualTo(master);
            assertThat(set.status().epoch()).isEqualTo(epoch);
        });
    }

    @Test
    void a_master_that_dies_while_nobody_looks_is_replaced_by_the_next_operator()
            throws IOException, InterruptedException {
        String master = set.master();
        String operator = CLUSTER.operator().pod().getMetadata().getName();
        try (PacedWriter writer = writing()) {
            CLUSTER.signal(InstalledOperator.NAMESPACE, operator, "STOP");
            CLUSTER.signal(CLUSTER.namespace(), master, "KILL");
            CLUSTER.signal(InstalledOperator.NAMESPACE, operator, "KILL");
            int before = writer.acknowledgedCount();

            await().atMost(UserSet.PATIENCE).until(() -> writer.acknowledgedCount() > before + 100);
            set.awaitRunning(3);
            System.out.println("figure  master and operator killed: longest gap of writes "
                    + writer.takeLongestGap().toMillis() + " ms");
            assertThat(writer.lost()).isEmpty();
        }
    }

    private PacedWriter writing() {
        PacedWriter writer = set.writer();
        await().atMost(UserSet.PATIENCE).pollDelay(WARM_UP).until(() -> writer.acknowledgedCount() > 0);
        writer.takeLongestGap();
        return writer;
    }
}
