package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.FailoverStage;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.failover.MasterHealth.Verdict;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Action.Emit;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.Reachability;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.UnreplicatedWrites;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import io.redisreplicaset.operator.topology.plan.BusyRestart;
import io.redisreplicaset.operator.topology.plan.EpochChangeRequest;
import io.redisreplicaset.operator.topology.plan.Plan;
import io.redisreplicaset.operator.topology.plan.PreferredMaster;
import io.redisreplicaset.operator.topology.plan.SwitchoverTargets;
import io.redisreplicaset.operator.topology.plan.TopologyPlanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Decides the next step of a set that has a master and no election: repairs, switchovers and voter changes.
final class ServingState {
    private final ClusterView view;
    private final SetRecord record;
    private final CoordinatorState memory;

    ServingState(ClusterView view, CoordinatorState memory) {
        this.view = view;
        this.record = view.record();
        this.memory = memory;
    }

    /// Decides the next step while the master is healthy, or only suspected to be down.
    ///
    /// @param suspected present if the master may be down; non-essential actions are then postponed
    FailoverStep step(Optional<Verdict.Suspected> suspected) {
        Optional<Emit> suspicion = suspected
                .filter(verdict -> !awaitsFirstReadiness(verdict))
                .map(verdict -> Action.emit(Reason.MASTER_SUSPECTED, verdict.why()));
        if (view.servingMaster().isEmpty()) {
            boolean isWaking = memory.outage().isWaking(record);
            List<Action> actions =
                    new ArrayList<>(suspicion.filter(_ -> !isWaking).stream().toList());
            actions.addAll(TopologyPlanner.alwaysSafeActions(view));
            actions.addAll(followsOfSilentMaster());
            actions.add(nextHealthCheck());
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
        boolean isCareful =
                suspected.filter(verdict -> !verdict.isOnlyUnready()).isPresent()
                        || view.busyNodes().masterIsBusy();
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
        actions.addAll(PermitGrant.deliveries(view));
        if (isCareful) {
            actions.add(nextHealthCheck());
        }
        if (suspected.isEmpty()) {
            actions.addAll(BusyRestart.plan(view));
        }
        if (possible.isEmpty() && plan.request().isPresent() && !isCareful) {
            // The planned election, such as a switchover, cannot start yet. Continue the rolling update meanwhile,
            // because it may fix the node that is in the way.
            actions.addAll(TopologyPlanner.update(view, master).actions());
        }
        if (possible.isEmpty()
                && (!view.recordedMasterIsLatest() || view.intent().wantsOnlyMismatched())) {
            actions.addAll(TopologyPlanner.recallVoters(view));
        }
        requests.stream()
                .flatMap(request -> memory.missed().backoffEnd(request, view).or(memory::backOffUntil).stream())
                .filter(view.now()::isBefore)
                .distinct()
                .forEach(until -> actions.add(new Action.WaitUntil(until, "waiting after a failed attempt")));
        if (view.record().updatingTo().isPresent() || record.unfinished().isPresent()) {
            actions.add(new Action.WaitUntil(view.now().plus(Deadlines.STABLE), "waiting for nodes to be stable"));
        }
        if (requests.stream().noneMatch(EpochChangeRequest.ChangeVoters.class::isInstance)
                && actions.stream().noneMatch(Action.SaveRecord.class::isInstance)) {
            PermitGrant.due(view)
                    .ifPresent(next -> actions.add(new Action.SaveRecord(record.version(), next, List.of())));
        }
        FailoverStep serving = SetPhase.of(view, actions, memory);
        FailoverStep step = PermitGrant.obstacle(view).map(serving::butWaiting).orElse(serving);
        if (possible.isPresent() || requests.isEmpty()) {
            return step;
        }
        FailoverStep waiting = step.butWaiting(waitMessage(requests.getFirst()));
        return blockedElection(requests.getFirst())
                .map(lacking -> BlockedElection.step(view, memory, waiting.phaseReason(), lacking, actions))
                .orElse(waiting);
    }

    /// A data node without a master is not ready, so a new master stays unready until the kubelet has probed it again.
    private boolean awaitsFirstReadiness(Verdict.Suspected verdict) {
        return verdict.isOnlyUnready() && memory.mastershipAge(view.now()).compareTo(Deadlines.FIRST_READINESS) < 0;
    }

    /// A master that only the operator cannot reach keeps its role, so its replicas must still bypass failed relays.
    private List<Action> followsOfSilentMaster() {
        boolean hasLasted =
                memory.outage().hasLasted(view.intent().detectionTimeout().multipliedBy(2), view.now());
        return view.observed()
                .node(record.master().orElseThrow().node().name())
                .filter(master -> hasLasted && master.isReady() && !new Reachability(view).isUnreachable(master))
                .map(master -> TopologyPlanner.follows(view, master))
                .orElse(List.of());
    }

    /// A suspected master becomes a dead one by the passing of time, which no status change announces.
    private Action nextHealthCheck() {
        return new Action.WaitUntil(
                view.now().plus(view.intent().detectionTimeout().dividedBy(4)), "watching a suspected master");
    }

    /// Present if the request needs a full election that can never get enough intact voters, or if all writes fail
    /// until it does. The latter matters under a permit, and for the [LossPolicy].
    private Optional<ElectionResult.Lacking> blockedElection(EpochChangeRequest request) {
        if (kindOf(request) != FailoverKind.FAILOVER
                || !(reelection() instanceof ElectionResult.Lacking(String why, boolean isRisk))) {
            return Optional.empty();
        }
        boolean isDown = view.servingMaster().orElseThrow().lacksMajority()
                && (record.hasOpenPermit()
                        || view.hasUnrecordedPermit()
                        || view.intent().acceptDataLossAfter().isPresent());
        return isRisk || isDown
                ? Optional.of(new ElectionResult.Lacking(why, isRisk || anyVoterIsOverdue()))
                : Optional.empty();
    }

    private boolean anyVoterIsOverdue() {
        return record.voters().stream()
                .flatMap(voter ->
                        view.observed().node(voter.name()).flatMap(new Reachability(view)::unreachableAt).stream())
                .anyMatch(since -> !since.plus(Deadlines.MISSING_VOTER).isAfter(view.now()));
    }

    private ElectionResult reelection() {
        Optional<Voter> master = record.master().map(MasterRecord::node);
        return Election.failover(view, memory.outage(), master).forecast();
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
    /// may have written a different value. Also forgets the [UnreplicatedWrites] once a write quorum has them.
    private Optional<FailoverStep> recordDurability() {
        return view.latestMaster()
                .map(master -> record.withDurability(master.durability())
                        .withUnreplicated(
                                master.writes().committedEpoch() < master.epoch()
                                        ? record.unreplicated()
                                        : UnreplicatedWrites.NONE))
                .filter(next -> !next.equals(record))
                .map(next ->
                        SetPhase.of(view, List.of(new Action.SaveRecord(record.version(), next, List.of())), memory));
    }

    private String waitMessage(EpochChangeRequest request) {
        return "the " + kindOf(request).words() + " waits: " + obstacle(request).orElseThrow();
    }

    /// Completes a change of the voting nodes, once a majority has replicated the master's list of voters. From
    /// then on, only the nodes in that list count in elections. A master that may have a successor cannot end
    /// the change, because the successor may have committed writes with the other list.
    private Optional<FailoverStep> finishVoterChange() {
        NodeStatus master = view.servingMaster().orElseThrow();
        if (record.unfinished().isEmpty()
                || !view.recordedMasterIsLatest()
                || master.writes().committedEpoch() < master.epoch()) {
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
        SetRecord next = record.withVoters(committed, Optional.empty()).withUnreplicated(UnreplicatedWrites.NONE);
        return Optional.of(save(next, List.of(event), "the change of voters is committed"));
    }

    /// Recovers from a change of the voting nodes that is stuck because too many of them are down. The master uses
    /// either the old or the new list of voters. This switches it to the other list, if a majority of that one is
    /// available. If both lists have lost disks, it proposes a third; [VoterChange] checks that this is safe.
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
        if (view.busyNodes().masterIsOccupied()) {
            return Optional.of("the master is in a long command");
        }
        return switch (kindOf(request)) {
            case SWITCHOVER -> obstacle(request, Election.switchover(view, memory.outage(), Optional.empty()));
            case VOTERS -> obstacle(request, voterChange());
            case FAILOVER, BOOTSTRAP -> {
                ElectionResult forecast = reelection();
                yield forecast instanceof ElectionResult.Won won
                        ? PermitRevocation.obstacle(request, won.target(), view, memory)
                        : forecast.obstacle();
            }
        };
    }

    private Optional<String> obstacle(EpochChangeRequest request, Election election) {
        return election.lackingPromises(_ -> true)
                .or(() -> memory.missed()
                        .backoffEnd(request, view)
                        .map(_ -> memory.missed().message()))
                .or(() -> PermitRevocation.obstacle(request, intendedMaster(request), view, memory));
    }

    private Election voterChange() {
        return Election.voterChange(
                view, memory.outage(), record.master().orElseThrow().node(), Optional.empty());
    }

    private Voter intendedMaster(EpochChangeRequest request) {
        return switch (request) {
            case EpochChangeRequest.Switchover switchover -> memory.missed().targetOf(switchover, view);
            case EpochChangeRequest.ChangeVoters _ ->
                record.master().orElseThrow().node();
        };
    }

    /// Chooses the kind of election for a planned change.
    ///
    /// Changing the list of voting nodes normally needs only the master's vote. But if a newer election has chosen
    /// a winner, only the other nodes know whether it became master. A full election is then held, which the
    /// current master wins if it has the latest writes.
    private FailoverKind kindOf(EpochChangeRequest request) {
        boolean isLatest = view.recordedMasterIsLatest() || canClosePermit();
        return switch (request) {
            case EpochChangeRequest.Switchover _ -> FailoverKind.SWITCHOVER;
            case EpochChangeRequest.ChangeVoters _ -> isLatest ? FailoverKind.VOTERS : FailoverKind.FAILOVER;
        };
    }

    /// Under a permit, a change of voters also needs the promises that end all self-elections.
    private boolean canClosePermit() {
        return view.permitSeemsUnused()
                && voterChange().lackingPromises(_ -> true).isEmpty();
    }

    /// Starts a planned election, which either moves the master role to another node or changes which nodes may vote.
    private FailoverStep startChange(EpochChangeRequest request) {
        Voter master = record.master().orElseThrow().node();
        return switch (request) {
            case EpochChangeRequest.ChangeVoters(VoterGroup group, String reason) -> {
                boolean isElection = kindOf(request) == FailoverKind.FAILOVER;
                AttemptDraft draft = new AttemptDraft(
                        kindOf(request),
                        FailoverStage.FENCING,
                        Optional.of(master),
                        Optional.of(master),
                        isElection ? Optional.empty() : Optional.of(group),
                        reason,
                        0);
                List<Emit> events = isElection ? List.of(Action.emit(Reason.FAILOVER_STARTED, reason)) : List.of();
                yield group.isSameAs(record.config())
                        ? draft.beginAmongSameVoters(view, memory, events)
                        : draft.begin(view, memory, events);
            }
            case EpochChangeRequest.Switchover switchover -> {
                Voter target = memory.missed().targetOf(switchover, view);
                String reason = switchover.reason();
                AttemptDraft draft = new AttemptDraft(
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
                yield draft.beginAmongSameVoters(view, memory, List.of(event));
            }
        };
    }

    private FailoverStep save(SetRecord next, List<Emit> events, String doing) {
        return new FailoverStep(
                List.of(new Action.SaveRecord(record.version(), next, events)),
                memory,
                SetPhase.of(view.with(next), List.of(), memory).phase(),
                doing);
    }
}
