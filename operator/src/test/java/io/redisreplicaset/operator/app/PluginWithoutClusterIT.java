package io.redisreplicaset.operator.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.Config;
import io.redisreplicaset.operator.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PluginWithoutClusterIT {
    @Test
    void the_plugin_names_the_cluster_that_does_not_answer(@TempDir Path directory)
            throws IOException, InterruptedException {
        Config nowhere = Config.empty();
        nowhere.setMasterUrl("https://127.0.0.1:" + FreePorts.findConsecutive(1));

        Kubectl.Result result = Kubectl.of(nowhere, "shop", directory).launch("-n", "bank", "status", "cache");

        assertThat(result.code()).isNotZero();
        assertThat(result.printed()).contains("no answer from the cluster at " + nowhere.getMasterUrl());
    }
}
