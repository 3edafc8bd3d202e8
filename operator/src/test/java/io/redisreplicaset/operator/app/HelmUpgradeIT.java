package io.redisreplicaset.operator.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.Container;
import io.redisreplicaset.operator.CommittedFile;
import io.redisreplicaset.operator.LoneApiServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the `helm upgrade` of docs/upgrading.md on an installation of an earlier chart, against a real API server.
final class HelmUpgradeIT {
    private static final String REGISTRY = "registry.example.com/team/redisreplicaset-";

    @TempDir
    private Path directory;

    @Test
    void the_documented_command_upgrades_both_images_and_the_crds_and_keeps_other_values() throws Exception {
        Matcher documented = Pattern.compile("(?s)\n {4}(helm upgrade .*?)\n\n")
                .matcher(new CommittedFile("docs/upgrading.md").text());
        assertThat(documented.find()).isTrue();
        String version = new YAMLMapper()
                .readTree(new CommittedFile("charts/redisreplicaset-operator/Chart.yaml").text())
                .path("appVersion")
                .asText();

        try (UpgradeCluster cluster = new UpgradeCluster(directory)) {
            Path earlier = ReleasedVersion.V0_2_0.extract("charts/redisreplicaset-operator", directory);
            // The command that `make push` prints, and a value of the user's own.
            run(cluster, """
            helm upgrade --install rrs '%1$s' --namespace redisreplicaset-system --create-namespace \
              --set-string image.repository=%2$soperator --set-string image.tag=old \
              --set-string image.digest=sha256:%3$s --set-string dataNode.image=%2$snode:old --set replicaCount=3
            """.formatted(earlier, REGISTRY, "0".repeat(64)));
            run(cluster, documented.group(1));

            var deployment = cluster.client()
                    .apps()
                    .deployments()
                    .inNamespace("redisreplicaset-system")
                    .withName("rrs-redisreplicaset-operator")
                    .require()
                    .getSpec();
            Container operator =
                    deployment.getTemplate().getSpec().getContainers().getFirst();
            assertThat(operator.getImage()).isEqualTo(REGISTRY + "operator:" + version);
            assertThat(operator.getArgs())
                    .contains(
                            "--operator-image=" + operator.getImage(),
                            "--data-node-image=" + REGISTRY + "node:" + version);
            assertThat(deployment.getReplicas()).isEqualTo(3);
            String crds = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/";
            assertThat(cluster.client().raw(crds + "redisreplicasets.redisreplicaset.io"))
                    .contains("Obstructed");
            assertThat(cluster.client().raw(crds + "redisshardedsets.redisreplicaset.io"))
                    .isNotNull();
        }
    }

    private void run(UpgradeCluster cluster, String script) throws IOException, InterruptedException {
        Kubectl kubectl = Kubectl.of(cluster.client().getConfiguration(), "default", directory);
        ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script)
                .directory(CommittedFile.repository().toFile())
                .redirectErrorStream(true);
        // An inherited HELM_KUBEAPISERVER would override the kubeconfig.
        shell.environment().clear();
        shell.environment()
                .putAll(Map.of(
                        "HOME", directory.toString(),
                        "KUBECONFIG", kubectl.kubeconfig().toString(),
                        "PATH", LoneApiServer.program("helm").getParent() + ":" + System.getenv("PATH")));
        Process process = shell.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
