package io.redisreplicaset.operator.reconcile;

import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Problem;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.resource.ConditionReport;
import java.time.Instant;
import java.util.List;

/// The validation errors of one spec generation, and their representation in the status. Pure.
record SpecRejection(List<Problem> problems, long generation) {
    SpecRejection {
        problems = List.copyOf(problems);
    }

    String message() {
        return Problem.sentences(problems);
    }

    boolean isReportedIn(RedisReplicaSetStatus status) {
        return status.phase() == Phase.INVALID && message().equals(status.phaseReason());
    }

    /// Returns the status with the phase set to `Invalid` and the `Accepted` condition false.
    ///
    /// @param stored the status in the API server. Its condition timestamp is kept, so that repeating the same
    ///     rejection causes no status write
    RedisReplicaSetStatus describe(RedisReplicaSetStatus status, RedisReplicaSetStatus stored, Instant now) {

        return status.toBuilder()
                .observedGeneration(generation)
                .phase(Phase.INVALID)
                .phaseReason(message())
                .condition(ConditionReport.refused(problems, now, generation).succeeding(stored))
                .build();
    }
}
