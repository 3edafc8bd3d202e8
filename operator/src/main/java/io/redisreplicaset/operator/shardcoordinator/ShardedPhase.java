package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.desired.ShardRollout;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.sharding.ShardingStep;
import io.redisreplicaset.operator.sharding.SlotRanges;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The phase of a sharded set and its explanation. The most urgent state wins. Pure.
///
/// @param needsUser whether the sharded set itself is blocked. A blocked shard may recover alone, as after a restart
/// @param isSteady whether the set is `Running`, or would be if no shard were full
record ShardedPhase(Phase phase, String reason, boolean needsUser, boolean isSteady) {
    private ShardedPhase(Phase phase, String reason) {
        this(phase, reason, false, phase == Phase.RUNNING);
    }

    private static ShardedPhase blocked(String reason) {
        return new ShardedPhase(Phase.BLOCKED, reason, true, false);
    }

    /// Computes the phase, which is `Running` only if every slot is served and nothing remains to be done.
    ///
    /// @param failures the operator's requests that are failing
    /// @param isMapCurrent whether every reachable data node has the latest routing map
    static ShardedPhase of(ShardedSetSnapshot set, ShardingStep step, List<Obstacle> failures, boolean isMapCurrent) {
        ShardedPhase found = suspended(set)
                .or(() -> ofShard(set.shards().stream().filter(shard -> isStuck(shard.phase()))))
                .or(() -> creating(set, step, isMapCurrent))
                .or(() -> outage(set, step))
                .or(() -> changing(set, step))
                .or(() -> ofShard(set.shards().stream()
                        .filter(shard ->
                                !isHealthy(shard) && !set.pausedShards().contains(shard))))
                .or(() -> set.pausedShards().summary().flatMap(why -> found(Phase.PAUSED, why)))
                .orElseGet(() -> steady(set, isMapCurrent))
                .noting(set.pausedShards().summary().stream().toList());
        if (failures.isEmpty()) {
            return found;
        }
        String more = failures.size() > 1 ? " (and " + (failures.size() - 1) + " more)" : "";
        String alsoBlocked = found.phase == Phase.BLOCKED ? "; " + found.reason : "";
        Phase retrying = found.phase == Phase.RUNNING ? Phase.DEGRADED : found.phase;
        return failures.stream()
                .filter(obstacle -> obstacle.cause().isRefusal() || obstacle.cause() == Obstacle.Cause.NAME_CONFLICT)
                .findFirst()
                .map(refusal ->
                        new ShardedPhase(Phase.BLOCKED, refusal.message() + more + alsoBlocked, found.needsUser, false))
                .orElseGet(() -> new ShardedPhase(
                        retrying, failures.getFirst().message() + more + "; " + found.reason, found.needsUser, false));
    }

    /// Appends the notes that the reason lacks.
    ShardedPhase noting(List<String> notes) {
        String all = Stream.concat(Stream.of(reason), notes.stream()).distinct().collect(Collectors.joining("; "));
        return new ShardedPhase(phase, all, needsUser, isSteady);
    }

    private static boolean isStuck(Phase phase) {
        return phase == Phase.BLOCKED || phase == Phase.INVALID;
    }

    private static boolean isHealthy(RuntimeShard shard) {
        return shard.isSteady() && shard.isReady();
    }

    private static Optional<ShardedPhase> suspended(ShardedSetSnapshot set) {
        if (set.isPaused()) {
            return found(Phase.PAUSED, "spec.template.paused is true");
        }
        if (!set.resource().getSpec().template().hibernated()) {
            return Optional.empty();
        }
        int all = set.shards().size();
        long stopped = set.shards().stream()
                .filter(shard -> shard.phase() == Phase.HIBERNATED)
                .count();
        return found(
                stopped == all ? Phase.HIBERNATED : Phase.HIBERNATING,
                stopped + " of " + all + " shards are hibernated");
    }

    private static Optional<ShardedPhase> creating(ShardedSetSnapshot set, ShardingStep step, boolean isMapCurrent) {
        if (step.activity() == ShardingStep.Activity.BLOCKED) {
            return Optional.empty();
        }
        if (set.isAdopting()) {
            return found(Phase.CREATING, "switching " + set.resource().getSpec().adopt() + " to cluster mode");
        }
        boolean isNew = previous(set) == Phase.CREATING || !set.layout().isAssigned();
        if (!isNew || (isMapCurrent && set.servedSlots() == SlotRanges.SLOT_COUNT && !isAssigning(step))) {
            return Optional.empty();
        }
        return found(Phase.CREATING, waitingFor(set, step));
    }

    private static boolean isAssigning(ShardingStep step) {
        return step.activity() == ShardingStep.Activity.ASSIGNING;
    }

    private static Optional<ShardedPhase> outage(ShardedSetSnapshot set, ShardingStep step) {
        int unserved = SlotRanges.SLOT_COUNT - set.servedSlots();
        if (unserved == 0 || !set.layout().isAssigned()) {
            return Optional.empty();
        }
        if (step.activity() == ShardingStep.Activity.BLOCKED) {
            return Optional.of(blocked(unserved + " slots are not served; " + step.reason()));
        }
        Set<Integer> owners = set.layout().shards();
        ShardedPhase cause = ofShard(set.shards().stream()
                        .filter(shard -> owners.contains(shard.index()) && !isHealthy(shard))
                        .filter(shard -> set.servedBy(shard).findAny().isEmpty()))
                .orElseGet(() -> new ShardedPhase(Phase.DEGRADED, waitingFor(set, step)));
        boolean isElecting = cause.phase == Phase.FAILING_OVER || cause.phase == Phase.SWITCHING_OVER;
        return found(isElecting ? cause.phase : Phase.DEGRADED, unserved + " slots are not served; " + cause.reason);
    }

    private static Optional<ShardedPhase> changing(ShardedSetSnapshot set, ShardingStep step) {
        return switch (step.activity()) {
            case BLOCKED -> Optional.of(blocked(step.reason()));
            case ASSIGNING -> found(Phase.SCALING, waitingFor(set, step));
            case MIGRATING -> found(Phase.SCALING, set.view().slotsToMove() + " slots left; " + waitingFor(set, step));
            case WAITING, SUSPENDED -> updating(set).or(() -> found(Phase.SCALING, waitingFor(set, step)));
            case BALANCED ->
                updating(set)
                        .or(() -> set.shards().stream()
                                .filter(shard ->
                                        shard.index() >= set.view().intent().shards())
                                .findFirst()
                                .map(shard -> new ShardedPhase(Phase.SCALING, removal(set, shard))));
        };
    }

    private static String removal(ShardedSetSnapshot set, RuntimeShard shard) {
        return set.isDraining(shard)
                ? shard.name() + " redirects its clients for "
                        + set.drainPeriod().toSeconds() + " s before deletion"
                : "deleting " + shard.name();
    }

    private static Optional<ShardedPhase> updating(ShardedSetSnapshot set) {
        long all = set.shards().stream()
                .filter(shard -> !set.pausedShards().contains(shard))
                .count();
        String count = (all - set.updating().size()) + " of " + all
                + (set.updating().stream().noneMatch(set.restart()::awaits)
                        ? " shards are up to date"
                        : " shards have restarted");
        // A restore ends with an update, which removes `spec.bootstrap` from the shards.
        Phase phase = previous(set) == Phase.CREATING ? Phase.CREATING : Phase.UPDATING;
        return set.updating().isEmpty()
                ? Optional.empty()
                : found(phase, count + rolloutAdvice(set) + unsettledShard(set));
    }

    private static String rolloutAdvice(ShardedSetSnapshot set) {
        if (ShardRollout.waitsForPausedShard(set.resource(), set.replicaSets())) {
            return "; only paused shards have the template. Resume one to show that it works, or change the template";
        }
        return set.holdsBackScaleIn()
                ? "; the scale-in waits for the template, because it could evict keys. Raise the quota, or accept evictions"
                        + " by scaling in with the former template first"
                : "";
    }

    private static String waitingFor(ShardedSetSnapshot set, ShardingStep step) {
        return (step.reason().isEmpty() ? "waiting for the masters to serve their slots" : step.reason())
                + unsettledShard(set);
    }

    private static String unsettledShard(ShardedSetSnapshot set) {
        return ofShard(set.shards().stream()
                        .filter(shard ->
                                !set.pausedShards().contains(shard) && !ShardRollout.isSettled(shard.resource())))
                .map(shard -> "; " + shard.reason)
                .orElse("");
    }

    /// Keeps the previous phase until all data nodes have their settings and the map, so that clients can rely on
    /// both after `Running`.
    private static ShardedPhase steady(ShardedSetSnapshot set, boolean isMapCurrent) {
        boolean wasSteady = previous(set) == Phase.RUNNING
                || (previous(set) == Phase.DEGRADED
                        && set.resource().getStatus().holds(ConditionType.READY));
        String unsettled = wasSteady ? "" : unsettledShard(set);
        if (!unsettled.isEmpty()) {
            return new ShardedPhase(previous(set), "waiting for the shards to apply their settings" + unsettled);
        }
        int count = set.shards().size();
        String subject = count == 1 ? "1 shard serves" : count + " shards serve";
        if (!isMapCurrent && !wasSteady) {
            return new ShardedPhase(previous(set), "sending the routing map to the data nodes");
        }
        return ofShard(set.shards().stream().filter(shard -> shard.phase() == Phase.DEGRADED))
                .map(full -> new ShardedPhase(Phase.DEGRADED, full.reason, false, true))
                .orElseGet(() -> new ShardedPhase(Phase.RUNNING, subject + " all slots"));
    }

    /// Describes the first of these shards, none of which is healthy.
    private static Optional<ShardedPhase> ofShard(Stream<RuntimeShard> shards) {
        return shards.findFirst().map(shard -> {
            Phase phase = switch (shard.phase()) {
                case BLOCKED, INVALID -> Phase.BLOCKED;
                case RUNNING, PAUSED, HIBERNATING, HIBERNATED -> Phase.DEGRADED;
                case CREATING, DEGRADED, FAILING_OVER, SWITCHING_OVER, UPDATING, SCALING -> shard.phase();
            };
            return new ShardedPhase(phase, shard.name() + ": " + shard.explanation());
        });
    }

    private static Phase previous(ShardedSetSnapshot set) {
        return Objects.requireNonNullElse(set.resource().getStatus().phase(), Phase.CREATING);
    }

    private static Optional<ShardedPhase> found(Phase phase, String reason) {
        return Optional.of(new ShardedPhase(phase, reason));
    }
}
