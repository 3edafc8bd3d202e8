package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.failover.MasterHealth.Verdict;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Action.Emit;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.LastFailover;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import io.redisreplicaset.operator.topology.plan.BusyRestart;
import io.redisreplicaset.operator.topology.plan.EpochChangeRequest;
import io.redisreplicaset.operator.topology.plan.Plan;
import io.redisreplicaset.operator.topology.plan.PreferredMaster;
import io.redisreplicaset.operator.topology.plan.SwitchoverTargets;
import io.redisreplicaset.operator.topology.plan.TopologyPlanner;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/// The failover state machine while no election is in progress: waits, repairs the replication topology, or starts a
/// failover, switchover or voter change.
final class IdleState {
    /// The number of epochs (election terms) to skip if the status may be outdated and a node is unreachable. That
    /// node may have seen higher epochs, which must not be reused. The gap is larger than the number of epochs that
    /// a master could start on its own.
    static final long SKIPPED_EPOCHS = 1_000;

    private final ClusterView view;
    private final SetRecord record;
    private final CoordinatorState memory;

    IdleState(ClusterView view, CoordinatorState memory) {
        this.view = view;
        this.record = view.record();
        this.memory = memory;
    }

    FailoverStep step() {
        Optional<FailoverStep> adoption = new Adoption(view).step(memory);
        if (adoption.isPresent()) {
            return adoption.get();
        }
        if (record.groups().isEmpty() || LostDisks.areAll(view, memory.lostDisks())) {
            return bootstrap();
        }
        return switch (MasterHealth.judge(view, memory)) {
            case Verdict.Healthy _ -> serving(Optional.empty());
            case Verdict.Suspected(String why) -> serving(Optional.of(Action.emit(Reason.MASTER_SUSPECTED, why)));
            case Verdict.Dead(String why, long silentMillis) ->
                withoutMaster(
                        why, silentMillis == LastFailover.UNKNOWN ? MasterSilence.millis(view, memory) : silentMillis);
            case Verdict.Vacant(String why) -> withoutMaster(why, MasterSilence.millis(view, memory));
        };
    }

    // ---- With a serving master: repairs, switchovers and voter changes

    /// Decides the next step while the master is healthy, or only suspected to be down.
    ///
    /// @param suspicion the warning Event if the master may be down; non-essential actions are then postponed
    private FailoverStep serving(Optional<Emit> suspicion) {
        if (view.servingMaster().isEmpty()) {
            boolean isWaking = memory.outage().isWaking(record);
            List<Action> actions =
                    new ArrayList<>(suspicion.filter(_ -> !isWaking).stream().toList());
            actions.addAll(TopologyPlanner.alwaysSafeActions(view));
            actions.add(new Action.WaitUntil(
                    view.now().plus(view.intent().detectionTimeout().dividedBy(4)), "watching a suspected master"));
            return isWaking
                    ? new FailoverStep(actions, memory, Phase.CREATING, Attempt.WAKING)
                    : new FailoverStep(actions, memory, Phase.DEGRADED, "the master is suspected to be down");
        }
        Optional<FailoverStep> committed = finishVoterChange().or(this::recordDurability);
        if (committed.isPresent()) {
            return committed.get();
        }
        ObservedNode master = view.observed()
                .node(record.master().orElseThrow().node().name())
                .orElseThrow();
        boolean isCareful = suspicion.isPresent() || view.busyNodes().masterIsBusy();
        Plan plan = isCareful ? TopologyPlanner.carefulPlan(view, master) : TopologyPlanner.plan(view, master);
        List<EpochChangeRequest> requests = Stream.of(
                        stuckVoters(),
                        plan.request(),
                        isCareful ? Optional.<EpochChangeRequest>empty() : fallbackRequest(plan))
                .flatMap(Optional::stream)
                .toList();
        Optional<EpochChangeRequest> possible =
                requests.stream().filter(request -> obstacle(request).isEmpty()).findFirst();
        if (possible.isPresent() && !memory.isBackingOff(view.now())) {
            return startChange(possible.get());
        }
        List<Action> actions = new ArrayList<>(suspicion.stream().toList());
        actions.addAll(plan.actions());
        if (suspicion.isEmpty()) {
            actions.addAll(BusyRestart.plan(view));
        }
        if (possible.isEmpty() && plan.request().isPresent() && !isCareful) {
            // The planned election, such as a switchover, cannot start yet. Continue the rolling update meanwhile,
            // because it may fix the node that is in the way.
            actions.addAll(TopologyPlanner.update(view, master).actions());
        }
        requests.stream()
                .flatMap(request -> memory.missed().backoffEnd(request, view).or(memory::backOffUntil).stream())
                .filter(view.now()::isBefore)
                .distinct()
                .forEach(until -> actions.add(new Action.WaitUntil(until, "waiting after a failed attempt")));
        if (view.record().updatingTo().isPresent() || record.unfinished().isPresent()) {
            actions.add(new Action.WaitUntil(view.now().plus(Deadlines.STABLE), "waiting for nodes to be stable"));
        }
        FailoverStep step = SetPhase.of(view, actions, memory);
        return possible.isPresent() || requests.isEmpty() ? step : step.butWaiting(waitMessage(requests.getFirst()));
    }

    /// Returns a lower-priority change to try when no planned one can start. There are two cases:
    ///
    /// - A non-urgent switchover is waiting, possibly for minutes. A pending change of the voting nodes may go
    ///   first.
    /// - Nothing is planned, and a recent failover did not elect the preferred replica. A switchover then makes
    ///   that replica master.
    private Optional<EpochChangeRequest> fallbackRequest(Plan plan) {
        if (plan.request().isPresent()) {
            boolean mayWait =
                    plan.request().get() instanceof EpochChangeRequest.Switchover && !SwitchoverTargets.isUrgent(view);
            return mayWait ? TopologyPlanner.voterChange(view) : Optional.empty();
        }
        return memory.outage()
                .promoting()
                .filter(attempt -> attempt.kind() == FailoverKind.FAILOVER && attempt.replacesMaster())
                .filter(attempt ->
                        attempt.epoch() == record.master().orElseThrow().epoch())
                .filter(_ -> memory.mastershipAge(view.now()).compareTo(Deadlines.PREFERRED_MASTER) < 0)
                .filter(_ -> record.updatingTo().isEmpty()
                        && view.intent().switchoverTo().isEmpty())
                .flatMap(attempt -> PreferredMaster.afterFailover(view, attempt.from()));
    }

    /// Corrects `status.durability` if it differs from the mode that the master actually runs. An older operator
    /// may have written a different value.
    private Optional<FailoverStep> recordDurability() {
        return view.servingMaster()
                .filter(master -> master.epoch() == record.targetedEpoch())
                .map(master -> record.withDurability(master.durability()))
                .filter(next -> !next.durability().equals(record.durability()))
                .map(next ->
                        SetPhase.of(view, List.of(new Action.SaveRecord(record.version(), next, List.of())), memory));
    }

    private String waitMessage(EpochChangeRequest request) {
        return "the " + kindOf(request).words() + " waits: " + obstacle(request).orElseThrow();
    }

    /// Completes a change of the voting nodes, once a majority has replicated the master's list of voters. From
    /// then on, only the nodes in that list count in elections.
    private Optional<FailoverStep> finishVoterChange() {
        NodeStatus master = view.servingMaster().orElseThrow();
        if (record.unfinished().isEmpty() || master.writes().committedEpoch() < master.epoch()) {
            return Optional.empty();
        }
        NodeStatus.Marker marker = master.history().marker();
        Set<String> voters = Set.copyOf(marker.voters());
        VoterGroup unfinished = record.unfinished().get();
        boolean isTheNewOne = voters.equals(unfinished.nodeIds()) && marker.writeQuorum() == unfinished.writeQuorum();
        boolean isTheOldOne = voters.equals(record.config().nodeIds())
                && marker.writeQuorum() == record.config().writeQuorum();
        if (!isTheNewOne && !isTheOldOne) {
            return Optional.empty();
        }
        VoterGroup committed = isTheNewOne ? unfinished : record.config();
        Emit event = Action.emit(
                Reason.VOTERS_CHANGED,
                committed.size() + " voters, write quorum " + committed.writeQuorum() + ": "
                        + String.join(
                                ", ",
                                committed.voters().stream().map(Voter::name).toList()));
        return Optional.of(save(
                record.withVoters(committed, Optional.empty()), List.of(event), "the change of voters is committed"));
    }

    /// Recovers from a change of the voting nodes that is stuck because too many of them are down. The master uses
    /// either the old or the new list of voters. This switches it to the other list, if a majority of that one is
    /// available. If both lists have lost disks, it proposes a third; [Election] checks that this is safe.
    private Optional<EpochChangeRequest> stuckVoters() {
        boolean isStuck = memory.unfinishedSince()
                .filter(since -> !since.plus(Deadlines.VOTER_COMMIT_TIMEOUT).isAfter(view.now()))
                .isPresent();
        if (!isStuck) {
            return Optional.empty();
        }
        VoterGroup unfinished = record.unfinished().orElseThrow();
        Set<String> present =
                Set.copyOf(view.servingMaster().orElseThrow().history().marker().voters());
        boolean usesNewGroup = present.equals(unfinished.nodeIds());
        VoterGroup activeGroup = usesNewGroup ? unfinished : record.config();
        VoterGroup other = usesNewGroup ? record.config() : unfinished;
        boolean holdsMaster =
                other.contains(record.master().orElseThrow().node().nodeId());
        if (holdsMaster && view.holders(other) >= other.writeQuorum()) {
            return Optional.of(new EpochChangeRequest.ChangeVoters(other, "the change of voters cannot be committed"));
        }
        return view.holders(activeGroup) >= activeGroup.writeQuorum()
                ? Optional.empty()
                : TopologyPlanner.fallbackVotersFor(activeGroup, view);
    }

    /// Returns why a planned election, such as a switchover, would fail now; empty if it can start. A failed
    /// election could stop writes on the master without promoting another node.
    private Optional<String> obstacle(EpochChangeRequest request) {
        Optional<Voter> master = record.master().map(MasterRecord::node);
        if (view.busyNodes().masterIsOccupied()) {
            return Optional.of("the master is in a long command");
        }
        return switch (kindOf(request)) {
            case SWITCHOVER, VOTERS ->
                new Election(view, kindOf(request), master, Optional.empty(), true)
                        .lackingPromises(_ -> true)
                        .or(() -> memory.missed()
                                .backoffEnd(request, view)
                                .map(_ -> memory.missed().message()));
            case FAILOVER, BOOTSTRAP ->
                new Election(view, FailoverKind.FAILOVER, master, Optional.empty(), true).forecast()
                                instanceof ElectionResult.Lacking(String lacking, boolean _)
                        ? Optional.of(lacking)
                        : Optional.empty();
        };
    }

    /// Chooses the kind of election for a planned change.
    ///
    /// Changing the list of voting nodes normally needs only the master's vote. But if a newer election has chosen
    /// a winner, only the other nodes know whether it became master. A full election is then held, which the
    /// current master wins if it has the latest writes.
    private FailoverKind kindOf(EpochChangeRequest request) {
        boolean isLatest = record.master().orElseThrow().epoch() == record.targetedEpoch() && !view.recordIsBehind();
        return switch (request) {
            case EpochChangeRequest.Switchover _ -> FailoverKind.SWITCHOVER;
            case EpochChangeRequest.ChangeVoters _ -> isLatest ? FailoverKind.VOTERS : FailoverKind.FAILOVER;
        };
    }

    /// Starts a planned election, which either moves the master role to another node or changes which nodes may vote.
    private FailoverStep startChange(EpochChangeRequest request) {
        Voter master = record.master().orElseThrow().node();
        return switch (request) {
            case EpochChangeRequest.ChangeVoters(VoterGroup group, String reason) -> {
                boolean isElection = kindOf(request) == FailoverKind.FAILOVER;
                Draft draft = new Draft(
                        kindOf(request),
                        FailoverStage.FENCING,
                        Optional.of(master),
                        Optional.of(master),
                        isElection ? Optional.empty() : Optional.of(group),
                        reason,
                        0);
                yield begin(draft, isElection ? List.of(Action.emit(Reason.FAILOVER_STARTED, reason)) : List.of());
            }
            case EpochChangeRequest.Switchover switchover -> {
                Voter target = memory.missed().targetOf(switchover, view);
                String reason = switchover.reason();
                Draft draft = new Draft(
                        FailoverKind.SWITCHOVER,
                        FailoverStage.PAUSING,
                        Optional.of(master),
                        Optional.of(target),
                        Optional.empty(),
                        reason,
                        0);
                Emit event = Action.emit(
                        Reason.SWITCHOVER_STARTED,
                        "From " + master.name() + " to " + target.name() + ": " + reason,
                        target.name());
                yield begin(draft, List.of(event));
            }
        };
    }

    // ---- Without a serving master: waiting, failing over or bootstrapping

    private FailoverStep withoutMaster(String why, long silentMillis) {
        if (isStillWaking()) {
            return waitWithoutMaster(
                    Phase.CREATING, Attempt.WAKING, view.now().plus(Deadlines.COMMAND_RETRY), List.of());
        }
        if (!mayFailOver()) {
            return blocked(why + "; failover is disabled", false);
        }
        ElectionResult forecast =
                new Election(view, FailoverKind.FAILOVER, Optional.empty(), Optional.empty(), true).forecast();
        return switch (forecast) {
            case ElectionResult.Lacking(String lacking, boolean isRisk) ->
                blocked(why + "; " + lacking, isRisk).with(unfenceMaster());
            case ElectionResult.Superseded _ -> throw new IllegalStateException("a forecast cannot be superseded");
            case ElectionResult.Won _ -> memory.isBackingOff(view.now()) ? backingOff(why) : fail(why, silentMillis);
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
                && (!mayFailOver()
                        || new Election(view, FailoverKind.FAILOVER, Optional.empty(), Optional.empty(), true)
                                        .forecast()
                                instanceof ElectionResult.Lacking);
    }

    /// Lets the master accept writes again after an aborted election. It had stopped writes in order to vote, but
    /// failed to save its vote to disk. Resuming is safe only if no node has voted and no successor was chosen.
    private List<Action> unfenceMaster() {
        return record.master().stream()
                .filter(master -> master.epoch() == record.targetedEpoch())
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
        Draft draft = new Draft(
                FailoverKind.FAILOVER,
                FailoverStage.FENCING,
                record.master().map(MasterRecord::node),
                Optional.empty(),
                Optional.empty(),
                isWaking ? Attempt.WAKING : why,
                isWaking ? LastFailover.UNKNOWN : silentMillis);
        return begin(draft, isWaking ? List.of() : List.of(Action.emit(Reason.FAILOVER_STARTED, why)));
    }

    private FailoverStep bootstrap() {
        boolean bootstrapWaitOver =
                !lastArrival().plus(Deadlines.BOOTSTRAP_TIMEOUT).isAfter(view.now());
        ElectionResult forecast = new Election(
                        view, FailoverKind.BOOTSTRAP, Optional.empty(), Optional.empty(), bootstrapWaitOver)
                .forecast();
        return switch (forecast) {
            case ElectionResult.Lacking(String lacking, boolean isRisk) ->
                isRisk || (bootstrapWaitOver && LatestMarker.unknownTo(view).isPresent())
                        ? blocked(lacking, isRisk)
                        : waitWithoutMaster(
                                Phase.CREATING, lacking, view.now().plus(Deadlines.COMMAND_RETRY), List.of());
            case ElectionResult.Superseded _ -> throw new IllegalStateException("a forecast cannot be superseded");
            case ElectionResult.Won won ->
                memory.isBackingOff(view.now())
                        ? backingOff("bootstrap")
                        : begin(
                                new Draft(
                                        FailoverKind.BOOTSTRAP,
                                        FailoverStage.FENCING,
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.empty(),
                                        (won.dataLoss().isPresent() ? "bootstrap after data loss: " : "bootstrap: ")
                                                + won.target().name() + " " + won.how(),
                                        0),
                                List.of());
        };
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

    private FailoverStep blocked(String why, boolean isRisk) {
        List<Action> events = new ArrayList<>();
        events.add(Action.emit(Reason.FAILOVER_BLOCKED, why));
        if (isRisk) {
            events.add(Action.emit(
                    Reason.DATA_LOSS_RISK,
                    why + ". To accept data loss and continue with the reachable nodes, set the annotation "
                            + "redisreplicaset.io/allow-data-loss=" + record.epoch()));
        }
        return waitWithoutMaster(Phase.BLOCKED, why, view.now().plus(Deadlines.COMMAND_RETRY), events);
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

    // ---- Starting an election by reserving its epoch in the status

    /// Describes an election that is about to start. The `begin` method completes it with the epoch (election
    /// term), the operator's id and the start time.
    private record Draft(
            FailoverKind kind,
            FailoverStage stage,
            Optional<Voter> from,
            Optional<Voter> target,
            Optional<VoterGroup> votersToBe,
            String reason,
            long detectMillis) {}

    /// Starts an election by writing a new epoch (election term), higher than any known one, to the replica set's
    /// status. Nothing else happens until that write succeeds.
    private FailoverStep begin(Draft draft, List<Emit> events) {
        long highest = view.observed().nodes().stream()
                .flatMap(node -> node.status().known().stream())
                .mapToLong(NodeStatus::highestEpoch)
                .max()
                .orElse(0);
        long leftOut = LatestMarker.mayHaveUnknownEpochs(view) ? SKIPPED_EPOCHS : 0;
        long next = Math.max(record.epoch(), highest) + leftOut + 1;
        // The `allow-data-loss` annotation approves data loss for one epoch (election term). If it already names the
        // next epoch, it is left over from an earlier replica set. Skip that epoch, so that the old approval does not
        // apply.
        boolean isAllowedTooEarly = view.intent().allowDataLoss().equals(OptionalLong.of(next));
        Attempt attempt = new Attempt(
                isAllowedTooEarly ? next + 1 : next,
                memory.coordinator(),
                draft.kind(),
                draft.stage(),
                draft.from(),
                draft.target(),
                draft.votersToBe(),
                draft.reason(),
                draft.detectMillis(),
                view.now());
        List<Emit> all = new ArrayList<>(events);
        if (leftOut > 0) {
            all.add(Action.emit(
                    Reason.EPOCHS_SKIPPED,
                    "Continuing with epoch " + attempt.epoch() + ": a data node that does not answer may know epochs"
                            + " that the status does not, so " + leftOut + " are skipped. No action is needed"));
        }
        return new FailoverStep(
                List.of(new Action.SaveRecord(record.version(), record.withAttempt(Optional.of(attempt)), all)),
                memory,
                OpenAttempt.phase(attempt),
                draft.reason());
    }

    private FailoverStep save(SetRecord next, List<Emit> events, String doing) {
        return new FailoverStep(
                List.of(new Action.SaveRecord(record.version(), next, events)), memory, Phase.RUNNING, doing);
    }

    static Duration foreignAttemptTimeout(ClusterView view) {
        return view.intent().detectionTimeout();
    }
}
