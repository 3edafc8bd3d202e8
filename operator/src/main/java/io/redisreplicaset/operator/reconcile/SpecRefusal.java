package io.redisreplicaset.operator.reconcile;

import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Problem;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.resource.ConditionReport;
import java.time.Instant;
import java.util.List;

/// What is wrong with one generation of a spec, and how the status says so. Pure.
record SpecRefusal(List<Problem> problems, long generation) {
    SpecRefusal {
        problems = List.copyOf(problems);
    }

    String words() {
        return Problem.sentences(problems);
    }

    boolean isToldIn(RedisReplicaSetStatus status) {
        return status.phase() == Phase.INVALID && words().equals(status.phaseReason());
    }

    /// The status with the phase `Invalid` and the condition `Accepted` false, whatever else it says of the set.
    ///
    /// @param stored gives the condition its time, so that a set at rest has nothing to write
    RedisReplicaSetStatus describe(RedisReplicaSetStatus status, RedisReplicaSetStatus stored, Instant now) {
        SetCondition fresh = ConditionReport.refused(problems, now, generation);
        SetCondition refused = fresh.replacedIn(stored.conditions()).stream()
                .filter(condition -> condition.type() == fresh.type())
                .findFirst()
                .orElseThrow();
        return status.toBuilder()
                .observedGeneration(generation)
                .phase(Phase.INVALID)
                .phaseReason(words())
                .condition(refused)
                .build();
    }
}
