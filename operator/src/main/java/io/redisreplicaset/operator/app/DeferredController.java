package io.redisreplicaset.operator.app;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.processing.event.source.filter.OnUpdateFilter;
import io.redisreplicaset.operator.reconcile.kube.ApiServerWait;
import java.time.Duration;
import java.util.Set;

/// Runs a controller in an Operator SDK instance of its own, once its resources can be listed.
///
/// An installation may lack their CRD or permissions after an upgrade. The SDK starts no controller until all its
/// informers have synced, so sharing one instance would then stop the failovers of ordinary sets.
final class DeferredController implements AutoCloseable {

    /// How long a shutdown waits for a start that is under way.
    private static final Duration START_TIMEOUT = Duration.ofSeconds(2);

    private final ApiServerWait crd;
    private final Operator operator;
    private final Thread starter;

    /// @param namespaces the namespaces to watch; empty for all
    <R extends HasMetadata> DeferredController(
            KubernetesClient client,
            Set<String> namespaces,
            Class<R> kind,
            Reconciler<R> reconciler,
            OnUpdateFilter<R> filter) {
        crd = new ApiServerWait(client, namespaces, kind, ApiServerWait.SLOW_RETRY);
        operator = new Operator(configuration -> OperatorSdkConfig.configure(configuration, client));
        operator.register(
                reconciler,
                controller -> OperatorSdkConfig.configureAny(controller.withOnUpdateFilter(filter), namespaces));
        starter =
                Thread.ofVirtual().name("start-" + HasMetadata.getPlural(kind)).unstarted(this::startWhenListable);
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
    }
}
