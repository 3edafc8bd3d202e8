package io.redisreplicaset.operator.reconcile;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.telemetry.OperatorMetrics.SetFigures;

/// Converts a replica set's status to gauge values for metrics. Pure.
final class StatusGauges {
    private StatusGauges() {}

    static SetFigures of(RedisReplicaSet set, RedisReplicaSetStatus status, Phase phase) {
        return new SetFigures(
                phase,
                status.epoch(),
                set.getSpec().replicas(),
                status.readyReplicas(),
                status.holds(ConditionType.MASTER_AVAILABLE),
                status.holds(ConditionType.QUORUM_MET),
                status.conditions().stream()
                        .anyMatch(condition -> condition.reason().equals(Reason.VOTERS_CONCENTRATED.word())),
                status.failovers(),
                (int) status.nodes().stream().filter(DataNodeStatus::busy).count(),
                (int) status.nodes().stream().filter(DataNodeStatus::stalled).count());
    }
}
