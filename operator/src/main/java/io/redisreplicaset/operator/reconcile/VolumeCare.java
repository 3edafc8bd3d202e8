package io.redisreplicaset.operator.reconcile;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.resource.VolumePlan;
import io.redisreplicaset.operator.telemetry.SetReference;
import io.redisreplicaset.operator.topology.ClusterView;
import java.util.Optional;

/// Carries out the [VolumePlan] of one set. Owned by the thread that reconciles the set.
final class VolumeCare {
    private final Cluster cluster;
    private Optional<VolumePlan> plan = Optional.empty();
    private Optional<String> toldWarning = Optional.empty();

    VolumeCare(Cluster cluster) {
        this.cluster = cluster;
    }

    /// Plans by this view.
    ///
    /// @return the status with the condition `StorageReady`, where the set has volumes
    RedisReplicaSetStatus see(RedisReplicaSet set, ClusterView view, RedisReplicaSetStatus status) {
        if (!set.getSpec().persistence().enabled()) {
            return status;
        }
        VolumePlan seen =
                new VolumePlan(set.getSpec().persistence(), cluster.claims().volumes(set, view));
        plan = Optional.of(seen);
        return status.toBuilder()
                .condition(seen.condition(view.now(), set.getMetadata().getGeneration()))
                .build();
    }

    void grow(RedisReplicaSet set) {
        Optional<String> warning = plan.flatMap(VolumePlan::warning);
        if (warning.isPresent() && !warning.equals(toldWarning)) {
            cluster.events().tell(SetReference.of(set), Reason.DISK_FILLING, warning.get());
        }
        toldWarning = warning;
        plan.flatMap(VolumePlan::next).ifPresent(growth -> cluster.claims().grow(set, growth));
    }
}
