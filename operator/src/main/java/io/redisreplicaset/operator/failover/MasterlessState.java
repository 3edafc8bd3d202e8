package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.LastFailover;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.plan.TopologyPlanner;
import io.redisreplicaset.operator.topology.plan.WarmUpWait;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Decides the next step of a set that has no master and no election: waiting, failing over or bootstrapping.
final class MasterlessState {
    private final ClusterView view;
    private final SetRecord record;
    private final CoordinatorState memory;

    MasterlessState(ClusterView view, CoordinatorState memory) {
        this.view = view;
        this.record = view.record();
        this.memory = memory;
    }

    FailoverStep failOver(String verdict, long silentMillis) {
        if (isStillWaking()) {
            return waitWithoutMaster(
                    Phase.CREATING, Attempt.WAKING, view.now().plus(Deadlines.COMMAND_RETRY), List.of());
        }
        if (SelfElectedMaster.isAwaited(view, memory)) {
            return waitWithoutMaster(
                    Phase.DEGRADED,
                    "waiting for the self-elected master to answer",
                    view.now().plus(Deadlines.COMMAND_RETRY),
                    List.of());
        }
        String why = verdict + SelfElectedMaster.noteOnLostWinner(view);
        if (!mayFailOver()) {
            String disabled = why + "; failover is disabled. Restore the master, or set spec.failover.enabled to true";
            return waitWithoutMaster(
                            Phase.BLOCKED,
                            disabled,
                            view.now().plus(Deadlines.COMMAND_RETRY),
                            List.of(Action.emit(Reason.FAILOVER_BLOCKED, disabled)))
                    .with(TopologyPlanner.recallVoters(view));
        }
        ElectionResult forecast = failoverForecast();
        return switch (forecast) {
            case ElectionResult.Lacking _, ElectionResult.Delayed _ ->
                blocked(why + "; " + forecast.obstacle().orElseThrow(), forecast)
                        .with(unfenceMaster());
            case ElectionResult.Superseded _ -> throw new IllegalStateException("a forecast cannot be superseded");
            case ElectionResult.Won won ->
                PermitRevocation.obstacle(won.target(), view, memory)
                        .map(obstacle -> waitWithoutMaster(
                                        Phase.DEGRADED,
                                        why + "; " + obstacle,
                                        view.now().plus(Deadlines.COMMAND_RETRY),
                                        List.of())
                                .with(TopologyPlanner.recallVoters(view)))
                        .orElseGet(() -> memory.isBackingOff(view.now()) ? backingOff(why) : fail(why, silentMillis));
        };
    }

    /// Whether the replica set is resuming after `spec.hibernated`, and lacks a master only because its nodes are
    /// still starting. This is not reported as an outage.
    private boolean isStillWaking() {
        return memory.outage().isWaking(record)
                && view.wantedNodes().stream()
                        .anyMatch(node -> view.fresh(node).isEmpty()
                                && !node.deleting()
                                && node.failure().isEmpty()
                                && node.seenSince().plus(Deadlines.WAKING).isAfter(view.now()))
                && (!mayFailOver() || failoverForecast().obstacle().isPresent());
    }

    /// Lets the master accept writes again after an aborted election. It had stopped writes in order to vote, but
    /// failed to save its vote to disk. Resuming is safe only if no node has voted and no successor was chosen.
    private List<Action> unfenceMaster() {
        return record.master().stream()
                .filter(master -> master.epoch() == record.targetedEpoch() || record.hasOpenPermit())
                .filter(master -> view.observed().nodes().stream()
                        .flatMap(node -> node.status().known().stream())
                        .noneMatch(status -> status.promisedEpoch() > master.epoch()))
                .filter(master -> view.fresh(master.node())
                        .filter(status -> status.role() == NodeRole.FENCED
                                && status.isUnbrokenMasterOf(master.epoch())
                                && !status.canPromise())
                        .isPresent())
                .<Action>map(master -> new Action.Pause(master.node().name(), 0))
                .toList();
    }

    /// Whether the operator may elect a master now. If automatic failover is disabled, it still may once the old
    /// master is back, so that this node can be re-elected.
    private boolean mayFailOver() {
        return view.intent().failoverEnabled()
                || record.master()
                        .flatMap(master -> view.fresh(master.node()))
                        .filter(status -> !view.busyNodes().isBusy(status))
                        .isPresent()
                || record.master().isEmpty();
    }

    private FailoverStep fail(String why, long silentMillis) {
        boolean isWaking = memory.outage().isWaking(record);
        AttemptDraft draft = new AttemptDraft(
                FailoverKind.FAILOVER,
                FailoverStage.FENCING,
                record.master().map(MasterRecord::node),
                Optional.empty(),
                Optional.empty(),
                isWaking ? Attempt.WAKING : why,
                isWaking ? LastFailover.UNKNOWN : silentMillis);
        return draft.beginAmongSameVoters(
                view, memory, isWaking ? List.of() : List.of(Action.emit(Reason.FAILOVER_STARTED, why)));
    }

    FailoverStep bootstrap() {
        boolean bootstrapWaitOver = !lastArrival().plus(bootstrapTimeout()).isAfter(view.now());
        ElectionResult forecast =
                forecast(Election.bootstrap(view, memory.outage(), Optional.empty(), bootstrapWaitOver));
        return switch (forecast) {
            case ElectionResult.Lacking(String lacking, boolean isRisk) when isRisk -> blocked(lacking, forecast);
            case ElectionResult.Lacking _, ElectionResult.Delayed _ -> {
                String why = forecast.obstacle().orElseThrow();
                yield bootstrapWaitOver && LatestMarker.unknownTo(view).isPresent()
                        ? blocked(why, forecast)
                        : waitWithoutMaster(Phase.CREATING, why, view.now().plus(Deadlines.COMMAND_RETRY), List.of());
            }
            case ElectionResult.Superseded _ -> throw new IllegalStateException("a forecast cannot be superseded");
            case ElectionResult.Won won ->
                WarmUpWait.ofFirstMaster(view, won.target())
                        .filter(_ -> won.dataLoss().isEmpty())
                        .map(why -> waitWithoutMaster(
                                Phase.CREATING, why, view.now().plus(Deadlines.COMMAND_RETRY), List.of()))
                        .orElseGet(() -> memory.isBackingOff(view.now()) ? backingOff("bootstrap") : begin(won));
        };
    }

    private FailoverStep begin(ElectionResult.Won won) {
        return new AttemptDraft(
                        FailoverKind.BOOTSTRAP,
                        FailoverStage.FENCING,
                        Optional.empty(),
                        view.fresh(won.target()).filter(NodeStatus::hasHistory).map(_ -> won.target()),
                        Optional.empty(),
                        (won.dataLoss().isPresent() ? "bootstrap after data loss: " : "bootstrap: ")
                                + won.target().name() + " " + won.how(),
                        0)
                .begin(view, memory, List.of());
    }

    /// An election on an earlier set's data needs every vote to rule out a loss, so a load is worth waiting for.
    private Duration bootstrapTimeout() {
        boolean isAnyLoading = view.wantedNodes().stream()
                .anyMatch(node -> node.status() instanceof Observation.Unknown<NodeStatus> unknown
                        && !unknown.progress().isEmpty()
                        && !unknown.isLoadBlocked());
        return isAnyLoading && view.hadUnknownMaster() ? Deadlines.BOOTSTRAP_LOADING : Deadlines.BOOTSTRAP_TIMEOUT;
    }

    /// Returns when the last data node appeared, which starts the timeout for the first election. With a custom
    /// configuration, that can be long after the first node. Crash-looping nodes are ignored, because each restart
    /// would reset the timeout.
    private Instant lastArrival() {
        return view.wantedNodes().stream()
                .filter(node -> node.failure().isEmpty())
                .map(ObservedNode::seenSince)
                .filter(memory.watchingSince()::isBefore)
                .max(Comparator.naturalOrder())
                .orElse(memory.watchingSince());
    }

    private FailoverStep blocked(String why, ElectionResult forecast) {
        return BlockedElection.step(view, memory, why, forecast, TopologyPlanner.alwaysSafeActions(view))
                .with(forecast instanceof ElectionResult.Delayed ? PermitGrant.suspensions(view) : List.of())
                .with(TopologyPlanner.recallVoters(view));
    }

    private ElectionResult failoverForecast() {
        return forecast(Election.failover(view, memory.outage(), Optional.empty()));
    }

    private ElectionResult forecast(Election election) {
        return StoppedMaster.awaitedIn(election.forecast(), view, memory);
    }

    private FailoverStep backingOff(String why) {
        return waitWithoutMaster(
                Phase.FAILING_OVER,
                why + "; waiting after a failed attempt",
                memory.backOffUntil().orElseThrow(),
                List.of());
    }

    private FailoverStep waitWithoutMaster(Phase phase, String why, Instant next, List<Action> events) {
        List<Action> actions = new ArrayList<>(events);
        actions.addAll(TopologyPlanner.alwaysSafeActions(view));
        actions.add(new Action.WaitUntil(next, why));
        return new FailoverStep(actions, memory, phase, why);
    }
}
