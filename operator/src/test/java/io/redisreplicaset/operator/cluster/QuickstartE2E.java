package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands of `docs/quickstart.md`, on a cluster that already has the operator.
final class QuickstartE2E {
    @RegisterExtension
    static final KubernetesCluster CLUSTER = new KubernetesCluster();

    @Test
    void the_documented_commands_create_a_set_whose_data_survives_a_master_failure(@TempDir Path directory)
            throws IOException, InterruptedException {
        String output = new Guide("docs/quickstart.md", CLUSTER, directory).run();

        assertThat(output.lines()).containsSubsequence("OK", "hello");
        assertThat(output)
                .containsPattern("redis://default:\\w+@orders\\." + CLUSTER.namespace() + "\\.svc:6379")
                .contains("SwitchoverStarted");
        assertThat(CLUSTER.set("orders").resource().get()).isNull();
    }
}
