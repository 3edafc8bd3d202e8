package io.redisreplicaset.operator.api;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The conditions in the status of a replica set or a sharded set.
public interface SetStatus {
    List<SetCondition> conditions();

    @Nullable
    ArchiveStatus archive();

    /// Has a default, so that implementations for release 0.4.0 still compile.
    default @Nullable OriginStatus origin() {
        return null;
    }

    /// Has a default for the same reason.
    default @Nullable RestoreTestStatus restoreTest() {
        return null;
    }

    default Optional<SetCondition> condition(ConditionType type) {
        return conditions().stream().filter(each -> each.type() == type).findFirst();
    }

    /// Whether the condition is present and true.
    default boolean holds(ConditionType type) {
        return condition(type).filter(SetCondition::holds).isPresent();
    }

    /// Returns the condition if it shows a problem.
    default Optional<SetCondition> problem(ConditionType type) {
        return condition(type).filter(SetCondition::showsProblem);
    }
}
