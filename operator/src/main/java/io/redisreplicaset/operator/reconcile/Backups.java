package io.redisreplicaset.operator.reconcile;

import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The backups of all sets, as the informer has them.
///
/// @param image the operator's own, which restores
record Backups(InformerEventSource<RedisReplicaSetBackup, RedisReplicaSet> cache, String image) {
    /// A change of a backup wakes the set that it names.
    static Backups watch(EventSourceContext<RedisReplicaSet> context, String image) {
        var configuration = InformerEventSourceConfiguration.from(RedisReplicaSetBackup.class, RedisReplicaSet.class)
                .withName("backups")
                .withNamespacesInheritedFromController()
                .withSecondaryToPrimaryMapper((RedisReplicaSetBackup backup) -> Set.of(new ResourceID(
                        backup.getSpec().setName(), backup.getMetadata().getNamespace())))
                .build();
        return new Backups(new InformerEventSource<>(configuration, context), image);
    }

    /// All that name the set, those of earlier sets of its name too.
    List<RedisReplicaSetBackup> of(RedisReplicaSet set) {
        return List.copyOf(cache.getSecondaryResources(set));
    }

    Optional<RedisReplicaSetBackup> named(String namespace, String name) {
        return cache.get(new ResourceID(name, namespace));
    }
}
