package io.redisreplicaset.operator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.CommittedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Runs the `sh` blocks of `docs/quickstart.md` unchanged, in one shell. The cluster already has the operator, so the
/// installation step is in a block of another type.
final class QuickstartE2E {
    private static final Pattern SHELL_BLOCK = Pattern.compile("(?ms)^```sh\n(.*?)^```$");

    @RegisterExtension
    static final KubernetesCluster CLUSTER = new KubernetesCluster();

    @Test
    void the_documented_commands_create_a_set_whose_data_survives_a_master_failure(@TempDir Path directory)
            throws IOException, InterruptedException {
        String commands = SHELL_BLOCK
                .matcher(new CommittedFile("docs/quickstart.md").text())
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());

        String output = Script.run(
                        "env", "KUBECONFIG=" + kubeconfig(directory), "bash", "-euo", "pipefail", "-c", commands)
                .orThrow()
                .output();

        assertThat(output.lines()).containsSubsequence("OK", "hello");
        assertThat(output)
                .containsPattern("redis://default:\\w+@orders\\." + CLUSTER.namespace() + "\\.svc:6379")
                .contains("SwitchoverStarted");
        assertThat(CLUSTER.set("orders").resource().get()).isNull();
    }

    /// The quickstart names no namespace, so the context must default to the test's namespace.
    private static Path kubeconfig(Path directory) throws IOException, InterruptedException {
        Path file = directory.resolve("kubeconfig");
        Files.writeString(file, CLUSTER.kubectl("config", "view", "--minify", "--flatten"));
        Script.run(
                        "kubectl",
                        "--kubeconfig=" + file,
                        "config",
                        "set-context",
                        "--current",
                        "--namespace=" + CLUSTER.namespace())
                .orThrow();
        return file;
    }
}
