package io.redisreplicaset.operator.reconcile.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.health.InformerHealthIndicator;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.reconcile.kube.ApiServerWait;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The informer for backups. While they cannot be listed, as without their CRD, it is empty and does not delay its
/// controller, which would otherwise run no failover.
final class BackupEventSource<S extends HasMetadata> extends InformerEventSource<RedisReplicaSetBackup, S> {
    private final ApiServerWait crd;
    private volatile boolean isSynced;

    BackupEventSource(
            InformerEventSourceConfiguration<RedisReplicaSetBackup> configuration, EventSourceContext<S> context) {
        super(configuration, context);
        var controller = context.getControllerConfiguration().getInformerConfig();
        Set<String> namespaces = controller.watchAllNamespaces() ? Set.of() : controller.getNamespaces();
        crd = new ApiServerWait(context.getClient(), namespaces, RedisReplicaSetBackup.class, ApiServerWait.SLOW_RETRY);
    }

    @Override
    public synchronized void start() {
        if (crd.tryToList().isEmpty()) {
            sync();
            return;
        }
        Thread.ofVirtual().name("start-backup-informer").start(() -> {
            if (crd.await()) {
                sync();
            }
        });
    }

    private synchronized void sync() {
        super.start();
        isSynced = true;
    }

    @Override
    public synchronized void stop() {
        crd.cancel();
        if (isSynced) {
            super.stop();
        }
    }

    @Override
    public Optional<RedisReplicaSetBackup> get(ResourceID id) {
        return isSynced ? super.get(id) : Optional.empty();
    }

    @Override
    public Set<RedisReplicaSetBackup> getSecondaryResources(S set) {
        return isSynced ? super.getSecondaryResources(set) : Set.of();
    }

    @Override
    public Map<String, InformerHealthIndicator> informerHealthIndicators() {
        return isSynced ? super.informerHealthIndicators() : Map.of();
    }
}
