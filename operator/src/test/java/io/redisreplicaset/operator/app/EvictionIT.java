package io.redisreplicaset.operator.app;

import static io.redisreplicaset.operator.app.OperatedSet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.redisreplicaset.operator.ApiServer;
import io.redisreplicaset.operator.LoneApiServer;
import io.redisreplicaset.operator.api.Phase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Evicts pods, as a drain does, against the set's PodDisruptionBudget. Uses a real API server, real data nodes and the
/// real disruption controller, which must read the pod count from the set's scale subresource.
final class EvictionIT {
    private static final String NAMESPACE = "drained";

    @RegisterExtension
    static final ApiServer SERVER = new ApiServer();

    @Test
    void a_second_eviction_is_refused_until_the_first_pod_is_back(@TempDir Path directory) throws IOException {
        Process controller = budgetController(directory);
        try (OperatedNamespace here = OperatedNamespace.open(SERVER.client(), NAMESPACE, directory);
                KubernetesClient drain = withoutRetries()) {
            OperatedSet set = here.set();
            set.create("{replicas: 3}");
            set.awaitRunning();
            String master = set.master();
            List<String> replicas = set.roles().keySet().stream()
                    .filter(name -> !name.equals(master))
                    .toList();
            // Pause the set so that the operator does not recreate the evicted pod yet.
            set.patch("{paused: true}");
            await().atMost(TIMEOUT).until(() -> set.status().phase() == Phase.PAUSED);

            await().atMost(TIMEOUT).until(() -> evict(drain, replicas.getFirst()));
            assertThat(evict(drain, replicas.getLast())).isFalse();
            assertThat(evict(drain, master)).isFalse();

            set.patch("{paused: false}");
            await().atMost(TIMEOUT).until(() -> evict(drain, master));
        } finally {
            controller.destroyForcibly().onExit().join();
        }
    }

    private static boolean evict(KubernetesClient drain, String pod) {
        return drain.pods().inNamespace(NAMESPACE).withName(pod).evict();
    }

    /// Returns a client that does not retry, because a refused eviction is a result that the test checks.
    private static KubernetesClient withoutRetries() {
        return new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(SERVER.client().getConfiguration())
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .build();
    }

    private static Process budgetController(Path directory) throws IOException {
        // Apply the CRD first: the controller discovers kinds at startup, and then only every 30 seconds.
        CommittedCrd.apply(SERVER.client(), CommittedCrd.read());
        Path kubeconfig = Kubectl.of(SERVER.client().getConfiguration(), NAMESPACE, directory)
                .kubeconfig();
        return new ProcessBuilder(
                        LoneApiServer.program("kube-controller-manager").toString(),
                        "--kubeconfig=" + kubeconfig,
                        "--controllers=disruption",
                        "--leader-elect=false",
                        "--secure-port=0")
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("controller.log").toFile())
                .start();
    }
}
