package io.redisreplicaset.operator.cluster;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/// The worker nodes of the development cluster, through `config/cluster/node`.
final class Workers {
    private final KubernetesClient client;
    private final int originalCount;

    Workers(KubernetesClient client) throws IOException, InterruptedException {
        this.client = client;
        this.originalCount = Math.max(1, names().size());
    }

    List<String> names() throws IOException, InterruptedException {
        return node("list").lines().map(line -> line.split(" ", -1)[0]).toList();
    }

    /// Leaves that many workers on, ready and schedulable.
    void scale(int count) throws IOException, InterruptedException {
        node("scale", String.valueOf(count));
    }

    void powerOff(String name) throws IOException, InterruptedException {
        node("off", name);
    }

    void powerOn(String name) throws IOException, InterruptedException {
        node("on", name);
        await(name + " is ready").atMost(UserSet.TIMEOUT).until(() -> isReady(name));
    }

    /// Returns the Ready condition, which lags behind a power-off by the grace period.
    boolean isReady(String name) {
        return Readiness.isNodeReady(client.nodes().withName(name).require());
    }

    /// Sets how long a node may be silent before Kubernetes reports it as not ready, counted from now.
    void gracePeriod(Duration period) throws IOException, InterruptedException {
        node("grace-period", String.valueOf(period.toSeconds()));
    }

    /// Ends every fault that a failed test may have left. A namespace cannot be deleted while a kubelet is away.
    void repair() throws IOException, InterruptedException {
        Script.run("config/cluster/api-server", "start").orThrow();
        node("grace-period", "default");
        for (String name : names()) {
            node("on", name);
        }
    }

    /// Restores the original number of workers. Call it after the test's volumes are deleted.
    void restoreCount() throws IOException, InterruptedException {
        scale(originalCount);
    }

    private static String node(String... arguments) throws IOException, InterruptedException {
        return Script.run("config/cluster/node", arguments).orThrow().output();
    }
}
