package io.redisreplicaset.operator.resource;

import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.topology.model.Action;
import java.util.List;
import java.util.stream.Stream;

/// Derives Events from the conditions which say that a set's pods have too little memory, storage or CPU. Pure.
public final class SizeEvents {
    private static final List<Reason> REASONS =
            List.of(Reason.MAX_MEMORY_CAPPED, Reason.MEMORY_FULL, Reason.EPHEMERAL_STORAGE_LOW, Reason.CPU_THROTTLED);

    private SizeEvents() {}

    /// Returns an Event for each problem in the status `after` that is new, or whose message has changed since
    /// `before`.
    public static List<Action.Emit> between(RedisReplicaSetStatus before, RedisReplicaSetStatus after) {
        return REASONS.stream()
                .flatMap(reason -> messages(after, reason)
                        .filter(message -> messages(before, reason).noneMatch(message::equals))
                        .map(message -> Action.emit(reason, message)))
                .toList();
    }

    private static Stream<String> messages(RedisReplicaSetStatus status, Reason reason) {
        return status.conditions().stream()
                .filter(condition -> condition.reason().equals(reason.word()))
                .map(SetCondition::message);
    }
}
