package io.redisreplicaset.operator.app;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.reconcile.kube.ReconcilePredicate;
import io.redisreplicaset.operator.reconcile.sharded.ShardedSetReconciler;
import java.time.Duration;
import java.util.Set;

/// Runs the controller for sharded sets in an Operator SDK instance of its own, once they can be listed.
///
/// An installation may lack their CRD or permissions after an upgrade. The SDK starts no controller until all its
/// informers have synced, so sharing one instance would then stop the failovers of ordinary sets.
final class ShardedController implements AutoCloseable {
    private static final Duration RETRY = Duration.ofSeconds(5);

    /// How long a shutdown waits for a start that is under way.
    private static final Duration START_TIMEOUT = Duration.ofSeconds(2);

    private final ShardedSetReconciler reconciler;
    private final ApiServerWait crd;
    private final Operator operator;
    private final Thread starter;

    /// @param namespaces the namespaces to watch; empty for all
    ShardedController(KubernetesClient client, Set<String> namespaces, ShardedSetReconciler reconciler) {
        this.reconciler = reconciler;
        crd = new ApiServerWait(client, namespaces, RedisShardedSet.class, RETRY);
        operator = new Operator(configuration -> OperatorSdkConfig.configure(configuration, client));
        operator.register(
                reconciler,
                controller -> OperatorSdkConfig.configureAny(
                        controller.withOnUpdateFilter(ReconcilePredicate::isChange), namespaces));
        starter = Thread.ofVirtual().name("sharded-controller").unstarted(this::startWhenListable);
    }

    /// Returns at once.
    void start() {
        starter.start();
    }

    private void startWhenListable() {
        if (crd.await()) {
            operator.start();
        }
    }

    @Override
    public void close() {
        crd.cancel();
        try {
            // The SDK does not stop an instance that is still starting.
            starter.join(START_TIMEOUT.toMillis());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        operator.stop();
        reconciler.close();
    }
}
