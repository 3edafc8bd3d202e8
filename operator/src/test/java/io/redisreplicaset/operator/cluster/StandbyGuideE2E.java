package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands of `docs/standby-cluster.md`, with two namespaces for the two clusters.
final class StandbyGuideE2E {
    @RegisterExtension
    static final KubernetesCluster EAST = KubernetesCluster.withShortLivedNodes();

    @RegisterExtension
    static final KubernetesCluster WEST = KubernetesCluster.withShortLivedNodes();

    @Test
    void the_writes_move_west_and_back(@TempDir Path directory) throws IOException, InterruptedException {
        String output = new Guide("docs/standby-cluster.md", EAST, directory)
                .withPlugin()
                .withContext("EAST", EAST.namespace())
                .withContext("WEST", WEST.namespace())
                .with("EAST_HOST", "orders." + EAST.namespace() + ".svc")
                .with("WEST_HOST", "orders." + WEST.namespace() + ".svc")
                .run();

        assertThat(output).endsWith("placed,paid");
        assertThat(WEST.plugin("cli", "orders", "GET", "order:1")).isEqualTo("placed,paid");
        assertThat(EAST.set("orders").reasons()).doesNotContain("SourceRefused", "CutoverFailed");
    }
}
