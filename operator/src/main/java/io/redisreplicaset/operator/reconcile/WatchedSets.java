package io.redisreplicaset.operator.reconcile;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.coordinator.SetCoordinator;
import io.redisreplicaset.operator.page.DashboardSet;
import io.redisreplicaset.operator.shardcoordinator.RuntimeShard;
import io.redisreplicaset.operator.telemetry.SetReference;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/// The replica sets that this process manages. A set re-created under the same name gets fresh state.
final class WatchedSets implements AutoCloseable {
    private final Map<ResourceID, WatchedSet> sets = new ConcurrentHashMap<>();

    WatchedSet of(RedisReplicaSet set, Function<RedisReplicaSet, WatchedSet> making) {
        ResourceID id = ResourceID.fromResource(set);
        WatchedSet present = sets.get(id);
        if (present != null
                && present.reference().uid().equals(set.getMetadata().getUid())) {
            return present;
        }
        forget(id);
        WatchedSet made = making.apply(set);
        sets.put(id, made);
        return made;
    }

    List<DashboardSet> shown() {
        return sets.values().stream().map(WatchedSet::shown).toList();
    }

    /// Returns the latest view of a set's data nodes; empty while they are not being monitored.
    Optional<RuntimeShard.Monitor> monitor(RedisReplicaSet set) {
        return Optional.ofNullable(sets.get(ResourceID.fromResource(set)))
                .filter(watched -> watched.reference().equals(SetReference.of(set)))
                .flatMap(watched -> watched.activeCoordinator()
                        .flatMap(SetCoordinator::latestView)
                        .map(view -> new RuntimeShard.Monitor(view, watched.runtime())));
    }

    Set<ResourceID> ids() {
        return Set.copyOf(sets.keySet());
    }

    /// Returns how urgently this standby operator should take over the leader lease. The replica set with the most
    /// urgent need decides.
    Takeover takeover() {
        return sets.values().stream()
                .map(WatchedSet::takeover)
                .max(Comparator.naturalOrder())
                .orElse(Takeover.AT_EXPIRY);
    }

    void notifyChange(ResourceID id) {
        WatchedSet present = sets.get(id);
        if (present != null) {
            present.notifyChange();
        }
    }

    void forget(ResourceID id) {
        WatchedSet gone = sets.remove(id);
        if (gone != null) {
            gone.close();
        }
    }

    void drain(Instant deadline) throws InterruptedException {
        List<SetCoordinator> coordinators = sets.values().stream()
                .flatMap(set -> set.activeCoordinator().stream())
                .toList();
        coordinators.forEach(SetCoordinator::drain);
        for (SetCoordinator coordinator : coordinators) {
            coordinator.awaitDrained(deadline);
        }
    }

    @Override
    public void close() {
        List.copyOf(sets.keySet()).forEach(this::forget);
    }
}
