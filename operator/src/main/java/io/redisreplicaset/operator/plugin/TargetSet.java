package io.redisreplicaset.operator.plugin;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.BootstrapSpec;
import io.redisreplicaset.operator.api.LastDataLossStatus;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.SetStatus;
import io.redisreplicaset.operator.api.ShardSpec;
import io.redisreplicaset.operator.api.ShardStatus;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.ShardSets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The set that a command acts on, as last read: a replica set, or a sharded set with its shards.
sealed interface TargetSet {
    NamedSet named();

    HasMetadata resource();

    /// The resource's short name for kubectl.
    String kind();

    /// The names of the replica sets that should hold the data, including missing ones.
    List<String> replicaSetNames();

    /// Returns those of [#replicaSetNames] that exist.
    List<RedisReplicaSet> replicaSets();

    TargetSet reread() throws PluginException;

    default String name() {
        return named().name();
    }

    default BackupSubject subject() {
        return switch (this) {
            case Single single -> single.resource();
            case Sharded sharded -> sharded.resource();
        };
    }

    default SetStatus status() {
        return switch (this) {
            case Single single -> single.resource().getStatus();
            case Sharded sharded -> sharded.resource().getStatus();
        };
    }

    default @Nullable BootstrapSpec bootstrap() {
        return switch (this) {
            case Single single -> single.resource().getSpec().bootstrap();
            case Sharded sharded -> sharded.resource().getSpec().bootstrap();
        };
    }

    default @Nullable LastDataLossStatus lastDataLoss() {
        return switch (this) {
            case Single single -> single.resource().getStatus().lastDataLoss();
            case Sharded sharded -> sharded.resource().getStatus().lastDataLoss();
        };
    }

    /// Reads the set of the same kind and namespace that has another name.
    default Optional<TargetSet> sibling(String name) {
        NamedSet other = named().sibling(name);
        return switch (this) {
            case Single _ -> other.find(RedisReplicaSet.class).map(set -> new Single(other, set));
            case Sharded _ -> other.find(RedisShardedSet.class).map(set -> new Sharded(other, set));
        };
    }

    /// The kubectl command that applies a verb to this set.
    default String kubectl(String verb) {
        return "kubectl -n " + named().namespace() + " " + verb + " " + kind() + " " + name();
    }

    /// Sets all the annotations in one patch. A null value removes the annotation.
    default void annotate(Map<String, ? extends @Nullable String> annotations) {
        merge(Map.of("metadata", Map.of("annotations", annotations)));
    }

    /// Applies a JSON merge patch.
    default void merge(Object patch) {
        KubernetesClient client = named().client();
        client.resource(resource())
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        client.getKubernetesSerialization().asJson(patch));
    }

    /// Lists the objects of one kind that belong to the replica sets.
    default <T extends HasMetadata> List<T> children(Class<T> kind) {
        return named().client()
                .resources(kind)
                .inNamespace(named().namespace())
                .withLabelIn(Labels.SET, replicaSetNames().toArray(String[]::new))
                .list()
                .getItems();
    }

    /// Returns the replica set that has this data node.
    ///
    /// @param argument the argument that named the data node, for the error message
    default Single ownerOf(String argument, String node) throws PluginException {
        List<String> nodes = new ArrayList<>();
        for (RedisReplicaSet set : replicaSets()) {
            set.getStatus().nodes().forEach(each -> nodes.add(each.name()));
            if (nodes.contains(node)) {
                return single(set);
            }
        }
        throw new PluginException(argument + ": expected one of " + nodes + ", got " + node);
    }

    /// Narrows the target to one of its replica sets.
    default Single single(RedisReplicaSet set) {
        return new Single(named().sibling(set.getMetadata().getName()), set);
    }

    /// One replica set, which may be a shard.
    record Single(NamedSet named, RedisReplicaSet resource) implements TargetSet {
        @Override
        public String kind() {
            return "rrs";
        }

        @Override
        public List<String> replicaSetNames() {
            return List.of(name());
        }

        @Override
        public List<RedisReplicaSet> replicaSets() {
            return List.of(resource);
        }

        @Override
        public Single reread() throws PluginException {
            return new Single(named, named.require(RedisReplicaSet.class));
        }
    }

    record Sharded(NamedSet named, RedisShardedSet resource) implements TargetSet {
        @Override
        public String kind() {
            return "rrsharded";
        }

        /// The status also lists the shards that a scale-in has not removed yet.
        @Override
        public List<String> replicaSetNames() {
            return IntStream.concat(
                            IntStream.range(0, resource.getSpec().shards()),
                            resource.getStatus().shards().stream().mapToInt(ShardStatus::index))
                    .distinct()
                    .mapToObj(index -> ShardSets.name(resource, index))
                    .toList();
        }

        @Override
        public List<RedisReplicaSet> replicaSets() {
            return replicaSetNames().stream()
                    .flatMap(name -> shard(name).stream())
                    .toList();
        }

        /// Reads a shard. Empty if it is missing, or if an unrelated replica set has its name.
        Optional<RedisReplicaSet> shard(String name) {
            return named.sibling(name).find(RedisReplicaSet.class).filter(set -> {
                ShardSpec shard = set.getSpec().shard();
                return shard != null && shard.of().equals(name());
            });
        }

        @Override
        public Sharded reread() throws PluginException {
            return new Sharded(named, named.require(RedisShardedSet.class));
        }
    }
}
