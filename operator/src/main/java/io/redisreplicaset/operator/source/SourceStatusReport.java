package io.redisreplicaset.operator.source;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.topology.model.Action;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Reports the state of replication from an external source: `status.source`, the `SourceLinked` condition, and Events.
public record SourceStatusReport(SourceState state, String message, OptionalLong lagSeconds, String dataName) {

    /// Builds the import status from the planner's input. Returns empty if the set takes part in no import.
    ///
    /// @param refusal the master's error for the last command; empty if it succeeded
    public static Optional<SourceStatusReport> of(SourcePlanner input, String refusal) {
        return new SourceMessages(input, refusal).report();
    }

    /// Leaves out what only a shard's sharded set can judge or advise.
    public SourceStatusReport ofShard(SourceMemory memory) {
        if (state == SourceState.SOURCE_CLOSED) {
            return new SourceStatusReport(
                    SourceState.FOLLOWING,
                    "The shard follows a source that a cut-over has closed",
                    lagSeconds,
                    dataName);
        }
        return memory.successor()
                .filter(_ -> state == SourceState.YIELDED)
                .map(successor -> "The shard has yielded its writes to " + successor + ", and is read-only")
                .map(ofShard -> new SourceStatusReport(state, ofShard, lagSeconds, dataName))
                .orElse(this);
    }

    /// Builds the import status for when no master responds. Returns empty if the previous status should be kept.
    public static Optional<SourceStatusReport> withoutMaster(DesiredSource desired, SourceMemory before) {
        boolean restsOnLink = before.state()
                .map(last -> switch (last) {
                    case CONNECTING, COPYING, FOLLOWING -> true;
                    // A primary has this state during its yield, and must not be taken for a standby.
                    case CUTTING_OVER -> desired.source().isPresent() || before.needsCutover();
                    case HOLDS_DATA, FAILING, SOURCE_CLOSED, DIVERGED, DETACHED, CUT_OVER, YIELDED -> false;
                })
                .orElse(desired.source().isPresent());
        return Optional.of(new SourceStatusReport(
                        SourceState.CONNECTING,
                        "The set has no master to replicate from the source",
                        OptionalLong.empty(),
                        ""))
                .filter(_ -> restsOnLink);
    }

    public RedisReplicaSetStatus describe(
            RedisReplicaSetStatus status, SourceMemory memory, Instant now, long generation) {
        return status.toBuilder()
                .source(new SourceStatus(
                        state,
                        lagSeconds.isPresent() ? lagSeconds.getAsLong() : null,
                        dataName.isEmpty() ? null : dataName,
                        memory.successor().orElse(null)))
                .condition(condition(state, message, now, generation))
                .build();
    }

    public static SetCondition condition(SourceState state, String message, Instant now, long generation) {
        boolean isLinked = state == SourceState.FOLLOWING || state == SourceState.CUTTING_OVER;
        return SetCondition.of(ConditionType.SOURCE_LINKED, isLinked, state.word(), message, now, generation);
    }

    /// Returns the Event to emit when a set enters a state. Taking back a refused source completes no cut-over.
    public static Optional<Action.Emit> event(@Nullable SourceState before, SourceState state, String message) {
        if (before == SourceState.HOLDS_DATA && state == SourceState.CUT_OVER) {
            return Optional.empty();
        }
        Optional<Reason> reason = switch (state) {
            case CONNECTING, CUTTING_OVER -> Optional.empty();
            case COPYING, FOLLOWING -> Optional.of(Reason.SOURCE_LINKED);
            case FAILING, SOURCE_CLOSED -> Optional.of(Reason.SOURCE_FAILING);
            case HOLDS_DATA, DIVERGED, DETACHED -> Optional.of(Reason.SOURCE_REFUSED);
            case CUT_OVER, YIELDED -> Optional.of(Reason.CUTOVER_COMPLETED);
        };
        return reason.map(present -> Action.emit(present, message));
    }
}
