package io.redisreplicaset.operator.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.cluster.KubernetesCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The short form of [NodeTorture]: the scenarios that `NodeLossE2E` lacks. It asserts safety and recovery, not timing.
@Tag("long")
final class NodeTortureE2E {
    /// A multiple of ten, because the last digit of a seed selects the scenario.
    private static final long BASE_SEED = Long.getLong("sim.first", 1) / 10 * 10;

    /// A node cut off from its peers, the loss of a zone, and a power-off during an API server outage.
    private static final List<Long> SEEDS = List.of(BASE_SEED + 4, BASE_SEED + 6, BASE_SEED + 8);

    private static final Path LOGS = Path.of("target/torture-nodes");

    @RegisterExtension
    static final KubernetesCluster CLUSTER = new KubernetesCluster();

    @Test
    void sets_recover_from_faults_of_kubernetes_nodes_with_every_acknowledged_write()
            throws IOException, InterruptedException {
        try (WorkerNodes workers = new WorkerNodes(CLUSTER.requireDevelopmentCluster());
                Testbed testbed = new Testbed(workers)) {
            workers.start();
            testbed.start();
            for (long seed : SEEDS) {
                NodeTrialResult result = new NodeTrial(testbed, NodeSchedule.of(seed)).run(LOGS);
                System.out.println(result.describe());

                assertThat(result.failures()).as(result.describe()).isEmpty();
            }
        }
    }
}
