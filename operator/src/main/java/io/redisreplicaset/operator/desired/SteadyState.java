package io.redisreplicaset.operator.desired;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;

/// Reads from a status whether all data nodes serve and no change is under way. That holds for a `Running` set, and for
/// one that is `Degraded` only because it is full or follows no source.
public final class SteadyState {
    /// The reason of the condition `Progressing` for such a `Degraded` set.
    public static final String FULL_OR_UNLINKED = "FullOrUnlinked";

    private SteadyState() {}

    public static boolean holds(RedisReplicaSetStatus status) {
        return status.phase() == Phase.RUNNING
                || (status.phase() == Phase.DEGRADED
                        && status.conditions().stream()
                                .anyMatch(each -> each.type() == ConditionType.PROGRESSING
                                        && each.reason().equals(FULL_OR_UNLINKED)));
    }
}
