package io.redisreplicaset.operator.clusterimport;

import io.redisreplicaset.operator.api.ClusterSourceStatus;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.source.SourcePlan;
import io.redisreplicaset.operator.topology.model.Action;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/// The next step of an import.
///
/// @param status the next `status.source`; the rest of the plan is valid only once it is stored
/// @param origin the next `status.origin`; empty to keep it
/// @param message explains the state
/// @param survey the kind of survey to repeat; empty if the source is no longer needed
/// @param orders the words after `REPLICASET SOURCE setId epoch` for each shard's master, by shard index
/// @param withdrawal the annotation of a request that has completed or failed
/// @param mayAssign whether rounds may run, which makes the shards serve their slots
public record ImportPlan(
        ClusterSourceStatus status,
        Optional<OriginStatus> origin,
        String message,
        Optional<SourceSurvey.Kind> survey,
        Map<Integer, List<String>> orders,
        Optional<SourcePlan.Withdraw> withdrawal,
        boolean mayAssign) {

    public SourceState state() {
        return Objects.requireNonNull(status.state());
    }

    /// The data name in each order to replace a shard's data, by shard index.
    Map<Integer, String> approvals() {
        return orders.entrySet().stream()
                .filter(order -> order.getValue().getFirst().equals(ShardApprovals.REPLACE))
                .collect(Collectors.toMap(
                        Map.Entry::getKey, order -> order.getValue().getLast()));
    }

    ImportPlan surveying(SourceSurvey.Kind kind) {
        return new ImportPlan(status, origin, message, Optional.of(kind), orders, withdrawal, mayAssign);
    }

    ImportPlan ordering(Map<Integer, List<String>> next) {
        return new ImportPlan(status, origin, message, survey, next, withdrawal, mayAssign);
    }

    ImportPlan withdrawing(String annotation, Optional<Action.Emit> event) {
        Optional<SourcePlan.Withdraw> next = Optional.of(new SourcePlan.Withdraw(annotation, event));
        return new ImportPlan(status, origin, message, survey, orders, next, mayAssign);
    }

    ImportPlan assigning() {
        return new ImportPlan(status, origin, message, Optional.empty(), orders, withdrawal, true);
    }
}
