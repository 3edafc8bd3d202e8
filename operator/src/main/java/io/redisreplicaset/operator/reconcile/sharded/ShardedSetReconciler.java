package io.redisreplicaset.operator.reconcile.sharded;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Service;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.MaxReconciliationInterval;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.ShardSpec;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.page.DashboardShardedSet;
import io.redisreplicaset.operator.reconcile.backup.Backups;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.shardcoordinator.RuntimeShard;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The controller for RedisShardedSets. A standby operator does nothing here: it already observes the shards.
@ControllerConfiguration(
        name = "redisshardedset",
        // Also reconcile on a changed annotation, and on deletion, which frees the in-memory state.
        generationAwareEventProcessing = false,
        triggerReconcilerOnAllEvents = true,
        maxReconciliationInterval = @MaxReconciliationInterval(interval = 1, timeUnit = TimeUnit.MINUTES))
public final class ShardedSetReconciler implements Reconciler<RedisShardedSet>, AutoCloseable {
    private static final String SELECTOR = Labels.MANAGED_BY + "=" + Labels.OPERATOR + "," + Labels.SHARDED_SET;
    private static final Duration SHORTEST_WAIT = Duration.ofMillis(10);

    private final OperatorEnvironment env;
    private final String operatorImage;
    private final BiFunction<Integer, RedisReplicaSet, RuntimeShard> observer;
    private final BooleanSupplier leads;
    private final Map<ResourceID, WatchedShardedSet> sets = new ConcurrentHashMap<>();
    private final SimpleInboundEventSource<RedisShardedSet> wakeups = new SimpleInboundEventSource<>("wakeups");
    private volatile @Nullable ShardedContext cluster;

    /// @param operatorImage the image of archivers
    /// @param observer returns what the replica set controller knows about the shard with this index and resource
    /// @param leads whether this process holds the leader lease
    public ShardedSetReconciler(
            OperatorEnvironment env,
            String operatorImage,
            BiFunction<Integer, RedisReplicaSet, RuntimeShard> observer,
            BooleanSupplier leads) {
        this.env = env;
        this.operatorImage = operatorImage;
        this.observer = observer;
        this.leads = leads;
    }

    @Override
    public List<EventSource<?, RedisShardedSet>> prepareEventSources(EventSourceContext<RedisShardedSet> context) {
        var shards = informer(RedisReplicaSet.class, context);
        var services = informer(Service.class, context);
        var backups = Backups.informer(RedisShardedSet.class, context);
        cluster = new ShardedContext(env, operatorImage, new ShardStore(env, shards), services, backups, observer);
        return List.of(shards, services, backups, wakeups);
    }

    private static <T extends HasMetadata> InformerEventSource<T, RedisShardedSet> informer(
            Class<T> kind, EventSourceContext<RedisShardedSet> context) {
        return new InformerEventSource<>(
                InformerEventSourceConfiguration.from(kind, RedisShardedSet.class)
                        .withLabelSelector(SELECTOR)
                        .withNamespacesInheritedFromController()
                        .withSecondaryToPrimaryMapper(ShardedSetReconciler::parentOf)
                        .build(),
                context);
    }

    private static Set<ResourceID> parentOf(HasMetadata object) {
        ObjectMeta metadata = object.getMetadata();
        String parent = metadata.getLabels().get(Labels.SHARDED_SET);
        return parent == null ? Set.of() : Set.of(new ResourceID(parent, metadata.getNamespace()));
    }

    @Override
    public UpdateControl<RedisShardedSet> reconcile(RedisShardedSet cached, Context<RedisShardedSet> context) {
        ResourceID id = ResourceID.fromResource(cached);
        boolean isGone = context.isPrimaryResourceDeleted() || cached.isMarkedForDeletion();
        WatchedShardedSet known = sets.get(id);
        if (known != null && (isGone || !known.isFor(cached))) {
            sets.remove(id);
            known.close();
        }
        if (isGone) {
            return UpdateControl.noUpdate();
        }
        ShardedContext here = Objects.requireNonNull(cluster, "prepareEventSources must run before reconcile");
        WatchedShardedSet watched = sets.computeIfAbsent(id, _ -> new WatchedShardedSet(cached, here, () -> wake(id)));
        if (!leads.getAsBoolean()) {
            watched.close();
            return UpdateControl.noUpdate();
        }
        Instant next = watched.reconcile(cached);
        long waitMillis = Duration.between(env.steadyClock().instant(), next).toMillis();
        return UpdateControl.<RedisShardedSet>noUpdate()
                .rescheduleAfter(Math.max(waitMillis, SHORTEST_WAIT.toMillis()));
    }

    /// Reconciles the sharded set of a replica set, if it has one, because its data nodes may have changed.
    public void viewChanged(RedisReplicaSet set) {
        ShardSpec shard = set.getSpec().shard();
        if (shard != null) {
            wake(new ResourceID(shard.of(), set.getMetadata().getNamespace()));
        }
    }

    /// Reconciles every sharded set now, because this process has gained or lost the lease.
    public void roleChanged() {
        sets.keySet().forEach(this::wake);
    }

    private void wake(ResourceID id) {
        if (sets.containsKey(id)) {
            wakeups.propagateEvent(id);
        }
    }

    /// Returns the managed sharded sets for the dashboard. Thread-safe.
    public List<DashboardShardedSet> shown() {
        return sets.values().stream()
                .flatMap(watched -> watched.shown().stream())
                .toList();
    }

    @Override
    public void close() {
        sets.values().forEach(WatchedShardedSet::close);
    }
}
