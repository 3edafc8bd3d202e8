package io.redisreplicaset.operator.reconcile.sharded;

import io.redisreplicaset.operator.api.Problem;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.ShardedSetRules;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.page.DashboardShardedSet;
import io.redisreplicaset.operator.reconcile.kube.EmptyFieldEvents;
import io.redisreplicaset.operator.shardcoordinator.ShardedSetCoordinator;
import io.redisreplicaset.operator.telemetry.SetReference;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The in-memory state of one sharded set. Confined to the reconcile thread, except for [#shown].
final class WatchedShardedSet implements AutoCloseable {
    private final ShardedContext cluster;
    private final SetReference reference;
    private final Runnable wake;
    private final SharedObjects shared;
    private final KubernetesShardedRuntime runtime;
    private final EmptyFieldEvents emptyFields;
    private volatile @Nullable ShardedSetCoordinator coordinator;

    WatchedShardedSet(RedisShardedSet set, ShardedContext cluster, Runnable wake) {
        this.cluster = cluster;
        this.reference = SetReference.of(set);
        this.wake = wake;
        this.shared = new SharedObjects(cluster);
        this.runtime = new KubernetesShardedRuntime(set, cluster, shared, wake);
        this.emptyFields = new EmptyFieldEvents(cluster.env());
    }

    boolean isFor(RedisShardedSet set) {
        return reference.uid().equals(set.getMetadata().getUid());
    }

    /// Reconciles the set as the leading operator, and returns the latest time for the next reconcile.
    ///
    /// Once a shard exists, neither an invalid spec nor a failing Service or Secret stops the coordinator, because
    /// a restarted data node cannot serve without the routing map.
    Instant reconcile(RedisShardedSet cached) {
        RedisShardedSet set = runtime.refresh(cached);
        if (set.isMarkedForDeletion()) {
            throw new IllegalStateException("the RedisShardedSet was deleted");
        }
        emptyFields.observe(set);
        List<Problem> problems = ShardedSetRules.problems(set, null);
        Instant next = shared.reconcile(set, problems.isEmpty());
        next = Collections.min(List.of(next, runtime.scheduleBackups(set, problems.isEmpty())));
        next = runtime.superviseArchiver(set, problems.isEmpty(), next);
        boolean hasShards = !cluster.shards().of(set).isEmpty();
        Optional<Refusal> refusal = Refusal.of(problems, hasShards ? List.of() : shared.failures());
        runtime.refuse(refusal);
        if (hasShards || refusal.isEmpty()) {
            if (problems.isEmpty() && runtime.recordExternalAddresses()) {
                wake.run(); // for the connection Secret
            }
            next = runtime.testRestores(problems.isEmpty(), next);
            next = Collections.min(List.of(next, coordinator().reconcile()));
        } else if (!runtime.saveStatus(set, set.getStatus())) {
            wake.run();
        }
        runtime.retryWithheldStatus();
        cluster.env().metrics().shardedSets().update(runtime.resource());
        return next;
    }

    private ShardedSetCoordinator coordinator() {
        ShardedSetCoordinator present = coordinator;
        if (present == null) {
            present = new ShardedSetCoordinator(runtime, cluster.env().steadyClock(), wake);
            coordinator = present;
        }
        return present;
    }

    /// Returns the set's dashboard data; empty unless this operator coordinates it.
    Optional<DashboardShardedSet> shown() {
        String entrance = "Service " + Names.entryService(reference.name());
        return Optional.ofNullable(coordinator)
                .map(_ -> new DashboardShardedSet(
                        reference.namespace() + "/", entrance, runtime.resource(), runtime.journal()));
    }

    /// Closes the connections to the data nodes and removes the metrics. A later reconcile starts afresh.
    @Override
    public void close() {
        Optional.ofNullable(coordinator).ifPresent(ShardedSetCoordinator::close);
        coordinator = null;
        shared.expire();
        cluster.env().metrics().shardedSets().forget(reference);
        cluster.env().metrics().forgetBackups(reference);
        cluster.env().metrics().forgetArchive(reference);
        cluster.env().metrics().restoreTests().forget(reference);
    }
}
