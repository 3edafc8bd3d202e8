package io.redisreplicaset.operator.reconcile.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import java.util.Optional;
import java.util.Set;

/// The informer cache of all backup resources.
///
/// @param image the operator's image, which runs restores
public record Backups(InformerEventSource<RedisReplicaSetBackup, RedisReplicaSet> cache, String image) {
    public static Backups watch(EventSourceContext<RedisReplicaSet> context, String image) {
        return new Backups(informer(RedisReplicaSet.class, context), image);
    }

    /// Creates an informer. A change to a backup triggers a reconcile of the set of this kind that it names.
    public static <S extends HasMetadata & BackupSubject> InformerEventSource<RedisReplicaSetBackup, S> informer(
            Class<S> kind, EventSourceContext<S> context) {
        var configuration = InformerEventSourceConfiguration.from(RedisReplicaSetBackup.class, kind)
                .withName("backups")
                .withNamespacesInheritedFromController()
                .withSecondaryToPrimaryMapper((RedisReplicaSetBackup backup) -> Set.of(new ResourceID(
                        backup.getSpec().setName(), backup.getMetadata().getNamespace())))
                .build();
        return new BackupEventSource<>(configuration, context);
    }

    Optional<RedisReplicaSetBackup> named(String namespace, String name) {
        return cache.get(new ResourceID(name, namespace));
    }
}
