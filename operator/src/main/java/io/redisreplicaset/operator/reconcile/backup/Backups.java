package io.redisreplicaset.operator.reconcile.backup;

import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The informer cache of all backup resources.
///
/// @param image the operator's image, which runs restores
public record Backups(InformerEventSource<RedisReplicaSetBackup, RedisReplicaSet> cache, String image) {
    /// Creates the informer. A change to a backup triggers a reconcile of its replica set.
    public static Backups watch(EventSourceContext<RedisReplicaSet> context, String image) {
        var configuration = InformerEventSourceConfiguration.from(RedisReplicaSetBackup.class, RedisReplicaSet.class)
                .withName("backups")
                .withNamespacesInheritedFromController()
                .withSecondaryToPrimaryMapper((RedisReplicaSetBackup backup) -> Set.of(new ResourceID(
                        backup.getSpec().setName(), backup.getMetadata().getNamespace())))
                .build();
        return new Backups(new InformerEventSource<>(configuration, context), image);
    }

    /// Returns all backups with this set's name, including those of deleted sets with the same name.
    List<RedisReplicaSetBackup> of(RedisReplicaSet set) {
        return List.copyOf(cache.getSecondaryResources(set));
    }

    Optional<RedisReplicaSetBackup> named(String namespace, String name) {
        return cache.get(new ResourceID(name, namespace));
    }
}
