package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Action.Emit;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.Reachability;
import io.redisreplicaset.operator.topology.model.RejectedCommand;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import io.redisreplicaset.operator.topology.model.WriteFence;
import io.redisreplicaset.operator.topology.plan.TopologyPlanner;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Decides the next step of an election (failover, switchover, bootstrap or voter change) that this process started.
final class OpenAttempt {
    private final ClusterView view;
    private final SetRecord record;
    private final Attempt attempt;
    private final CoordinatorState memory;

    OpenAttempt(ClusterView view, Attempt attempt, CoordinatorState memory) {
        this.view = view;
        this.record = view.record();
        this.attempt = attempt;
        this.memory = memory;
    }

    FailoverStep step() {
        return switch (attempt.stage()) {
            case PAUSING -> isFencing() ? fence() : new PausingState(view, attempt).step(this);
            case FENCING -> fence();
            case PROMOTING -> promote();
        };
    }

    // ---- Fencing nodes to collect their votes, and recording the winner

    /// Whether voting has begun in this switchover. True once any node has voted, or the master has stopped writes
    /// in order to vote. After that, the switchover never goes back to waiting for the replica to catch up.
    private boolean isFencing() {
        boolean isMasterFenced = view.observed()
                .statusOf(attempt.from().orElseThrow())
                .filter(status -> status.role() == NodeRole.FENCED && status.isUnbrokenMasterOf(status.epoch()))
                .isPresent();
        return isMasterFenced
                || view.observed().nodes().stream()
                        .flatMap(node -> node.status().known().stream())
                        .anyMatch(this::hasPromised);
    }

    private boolean hasPromised(NodeStatus status) {
        return status.hasPromised(attempt.epoch(), memory.coordinator());
    }

    FailoverStep fence() {
        Election election = Election.of(attempt, view, memory.outage());
        ElectionResult result =
                StoppedMaster.awaitedIn(election.result(attempt.epoch(), memory.coordinator()), view, memory);
        if (result instanceof ElectionResult.Superseded(long epoch)) {
            return abort("epoch " + epoch + " was started by another election", memory);
        }
        List<ObservedNode> missing = election.electorate().stream()
                .filter(node -> node.status().known().filter(this::hasPromised).isEmpty())
                .toList();
        boolean isComplete = missing.stream().noneMatch(this::willAnswer);
        if (result instanceof ElectionResult.Won won
                && (isOver()
                        || isSettled(won)
                        || (isComplete && won.absentWriters().stream().noneMatch(this::isOnlySlow)))) {
            return PermitRenewal.obstacle(attempt, won, view, memory.coordinator())
                    .map(why -> abort(why, memory.afterFailure(view.now())))
                    .orElseGet(() -> writeTarget(won));
        }
        boolean isRecovery = VoterChange.isRecoveryGroup(attempt.votersToBe(), record);
        // A change of voters keeps a healthy master fenced, so abort at once if all the votes were not enough.
        boolean isHopeless = attempt.kind() == FailoverKind.VOTERS && missing.isEmpty() && !isRecovery;
        if (isOver() || isHopeless) {
            return abort(result.obstacle().orElse("no answer"), memory.afterFailure(view.now()));
        }
        if (attempt.kind() == FailoverKind.VOTERS && view.busyNodes().masterIsOccupied()) {
            return waiting(List.of(), "waiting for the master's command to end");
        }
        Optional<FailoverStep> check = checkVotersFirst(election);
        if (check.isPresent()) {
            return check.get();
        }
        Optional<ObservedNode> first = nodeToFenceFirst(election, missing);
        if (first.isPresent()) {
            return fenceFirst(first.get(), election);
        }
        List<Action> actions = new ArrayList<>(unlabelledMaster());
        missing.stream().filter(this::mayBeAsked).forEach(node -> actions.add(fenceOf(node)));
        if (result instanceof ElectionResult.Delayed) {
            actions.addAll(PermitGrant.suspensions(view));
        }
        if (missing.isEmpty() && isRecovery) {
            // Voting is complete, and the master has stopped writes. Poll the future voting nodes until they have
            // caught up with it.
            votersToBe().forEach(voter -> actions.add(new Action.PollStatus(voter.name())));
            return waitingShortly(actions, "waiting for the new voters to catch up");
        }
        String doing = result.obstacle()
                .filter(_ -> missing.isEmpty())
                .orElse("collecting votes for epoch " + attempt.epoch());
        return waiting(actions, doing);
    }

    private Action fenceOf(ObservedNode node) {
        return new Action.Fence(node.name(), attempt.epoch(), PermitRenewal.permitFor(node, attempt, view));
    }

    /// Whether further votes cannot improve the result: only the master can win a change of voters.
    private boolean isSettled(ElectionResult.Won won) {
        return attempt.kind() == FailoverKind.VOTERS
                && record.hasOpenPermit()
                && won.dataLoss().isEmpty();
    }

    /// Under a permit, a fenced master cannot resume by its own vote. A change of voters therefore lets it serve until
    /// enough others have shown that they are still there.
    private Optional<FailoverStep> checkVotersFirst(Election election) {
        if (attempt.kind() != FailoverKind.VOTERS
                || !record.hasOpenPermit()
                || view.servingMaster().isEmpty()
                || isFencing()) {
            return Optional.empty();
        }
        List<Action> polls =
                pollsOfOthers(election, attempt.from().orElseThrow().name());
        return election.lackingPromises(node -> record.isMaster(node.name()) || isSurelyThere(node))
                .map(why -> polls.isEmpty()
                        ? abort(why, memory.afterFailure(view.now()))
                        : waitingShortly(polls, "checking for a quorum"));
    }

    /// Returns the master if it must vote before the other nodes, because the election might fail without its vote.
    /// If it cannot save that vote to disk, no node has voted yet, so it can safely resume serving.
    private Optional<ObservedNode> nodeToFenceFirst(Election election, List<ObservedNode> missing) {
        return attempt.from()
                .flatMap(master -> missing.stream()
                        .filter(node -> node.name().equals(master.name()))
                        .findFirst())
                .filter(node -> view.fresh(node)
                        .filter(status -> status.isUnbrokenMasterOf(status.epoch()))
                        .isPresent())
                .filter(node -> election.lackingPromises(other -> !other.equals(node) && isSurelyThere(other))
                        .isPresent());
    }

    /// Whether this node can be relied on to vote. In a planned election, such as a switchover, it must have
    /// replied since the election began. A failover has no time for that check, and trusts the node's last status.
    private boolean isSurelyThere(ObservedNode node) {
        boolean hasAnsweredSince = node.status() instanceof Observation.Known<NodeStatus>(NodeStatus _, Instant at)
                && !at.isBefore(attempt.startedAt());
        return hasAnsweredSince || attempt.kind() == FailoverKind.FAILOVER;
    }

    private FailoverStep fenceFirst(ObservedNode master, Election election) {
        boolean canPromise =
                view.fresh(master).filter(view.busyNodes()::canVote).isPresent()
                        && !master.hasRefused("FENCE", attempt.epoch());
        if (canPromise) {
            List<Action> actions = new ArrayList<>(unlabelledMaster());
            if (mayBeAsked(master)) {
                actions.add(fenceOf(master));
            }
            return waiting(actions, "collecting votes for epoch " + attempt.epoch());
        }
        List<Action> questions = pollsOfOthers(election, master.name());
        if (!questions.isEmpty()) {
            return waitingShortly(questions, "checking for a quorum without " + master.name());
        }
        String why =
                election.lackingPromises(node -> !node.equals(master)).orElse("too few other voters are reachable");
        return abort(why, memory.afterFailure(view.now())).with(List.of(new Action.Pause(master.name(), 0)));
    }

    private List<Action> pollsOfOthers(Election election, String master) {
        return election.electorate().stream()
                .filter(node -> !node.name().equals(master) && view.fresh(node).isPresent() && !isSurelyThere(node))
                .<Action>map(node -> new Action.PollStatus(node.name()))
                .toList();
    }

    private List<Voter> votersToBe() {
        return attempt.votersToBe().map(VoterGroup::voters).orElse(List.of());
    }

    /// Removes the old master's role label during the vote, so that no client is sent to a node that now rejects
    /// writes. Applies only if clients are routed by label. An election that only changes the voting nodes keeps
    /// the master and its label.
    private List<Action> unlabelledMaster() {
        return record.master().stream()
                .filter(_ -> attempt.kind() != FailoverKind.VOTERS)
                .filter(_ -> view.observed().endpoint().isEmpty())
                .flatMap(master -> view.observed().node(master.node().name()).stream())
                .filter(node -> node.label().equals(Optional.of(NodeRole.MASTER)))
                .<Action>map(node -> new Action.Label(node.name(), NodeRole.FENCED))
                .toList();
    }

    /// Whether this node's vote is worth waiting for. The node must have replied recently, must not be stuck in a
    /// long command, and must not have refused to vote.
    private boolean willAnswer(ObservedNode node) {
        return view.fresh(node)
                        .filter(status -> !view.busyNodes().cannotPromise(status))
                        .isPresent()
                && !node.hasRefused("FENCE", attempt.epoch());
    }

    /// Whether the last master missed a request although it is running. Its vote is worth waiting for in `Async`,
    /// because nothing else can rule out a loss. Under a permit the wait ends before the voters start their own
    /// election, or the two elections would supersede each other for ever.
    private boolean isOnlySlow(Voter writer) {
        boolean mayWait = !record.hasOpenPermit()
                || attempt.startedAt().plus(view.intent().detectionTimeout()).isAfter(view.now());
        return mayWait && view.fresh(writer).isEmpty() && new Reachability(view).isHeardByAll(writer);
    }

    /// Whether an election command may be sent to the node now. False for a short time after a request to it timed
    /// out or was rejected.
    private boolean mayBeAsked(ObservedNode node) {
        boolean triedLately = node.status() instanceof Observation.Unknown<NodeStatus>(String _, Instant at)
                && !at.isBefore(attempt.startedAt())
                && at.plus(view.intent().deadlines().commandRetry()).isAfter(view.now());
        return !triedLately && !view.wasRefusedLately(node, "FENCE");
    }

    private FailoverStep writeTarget(ElectionResult.Won won) {
        SetRecord next = new WinnerRecord(view, won).of(attempt);
        List<Emit> events = new ArrayList<>();
        if (won.dataLoss().isPresent()) {
            next = won.dataLoss().get().recordedIn(next, attempt.epoch(), view.now());
            if (!RecycledVolumes.isFirstElection(view)) {
                events.addAll(won.dataLoss().get().events());
            }
        }
        if (attempt.kind() != FailoverKind.VOTERS) {
            events.add(Action.emit(
                    Reason.FAILOVER_TARGET_SELECTED,
                    won.target().name() + " " + won.how() + "; it becomes master of epoch " + attempt.epoch(),
                    won.target().name()));
        }
        return save(next, events, memory, "promoting " + won.target().name());
    }

    // ---- Promoting the election's winner

    private FailoverStep promote() {
        Voter target = attempt.target().orElseThrow();
        VoterGroup voters = attempt.votersToBe().orElseThrow();
        Optional<ObservedNode> node = view.observed().node(target.name());
        Optional<NodeStatus> status = view.observed().statusOf(target);
        if (status.filter(known -> known.isMasterOf(attempt.epoch())).isPresent()) {
            return new Completion(view, attempt, memory.afterSuccess()).step();
        }
        Optional<String> obstacle = obstacle(target, node, status);
        if (obstacle.isPresent()) {
            return abort(obstacle.get(), memory.afterFailure(view.now()));
        }
        // Point the Service to the winner before promoting it, because kube-proxy takes time to apply the change. The
        // winner holds any early clients until it is master.
        List<Action> actions = new ArrayList<>(TopologyPlanner.routeTo(view, target.name()));
        // Only the winner's status shows whether a shard's promotion is unproven, and whether a fence applies.
        WriteFence fence = view.intent().writeFence();
        if (node.filter(seen -> mayBeAsked(seen) && !view.wasRefusedLately(seen, "PROMOTE"))
                .filter(_ -> status.isPresent() || (!view.intent().isShard() && fence == WriteFence.NONE))
                .isPresent()) {
            actions.add(new Action.Promote(
                    target.name(),
                    attempt.epoch(),
                    voters.writeQuorum(),
                    voters.voters().stream().map(Voter::nodeId).toList(),
                    status.filter(this::isUnproven).isPresent(),
                    status.filter(fence::closes).isPresent()));
        }
        return waiting(actions, "promoting " + target.name() + " in epoch " + attempt.epoch());
    }

    /// Whether the winner belongs to a shard and may lack a committed slot record. A data loss counts until the
    /// winner holds a marker of that epoch or a later one, because that election's master may have died at once.
    private boolean isUnproven(NodeStatus winner) {
        long provenFromEpoch = Math.max(1, record.replicatedLossEpoch());
        return winner.shard().isPresent() && (record.master().isEmpty() || winner.historyEpoch() < provenFromEpoch);
    }

    private Optional<String> obstacle(Voter target, Optional<ObservedNode> node, Optional<NodeStatus> status) {
        if (status.filter(known -> known.promisedEpoch() > attempt.epoch()).isPresent()) {
            return Optional.of(target.name() + " promised a later epoch");
        }
        if (status.filter(view.busyNodes()::isBusy).isPresent()) {
            return status.flatMap(view.busyNodes()::describe).map(what -> target.name() + " " + what);
        }
        // Keep trying if the winner answered the PROMOTE command with -BUSY. Its script may finish soon, and its vote
        // stays valid meanwhile.
        boolean isBriefly = node.flatMap(ObservedNode::refusal)
                .filter(RejectedCommand::isBusy)
                .isPresent();
        if (!isBriefly
                && node.filter(seen -> seen.hasRefused("PROMOTE", attempt.epoch()))
                        .isPresent()) {
            return Optional.of(target.name() + " refused: "
                    + node.flatMap(ObservedNode::refusal).orElseThrow().error());
        }
        if (view.isGone(target)) {
            return Optional.of(target.name() + " restarted with a different disk");
        }
        return isOver() ? Optional.of(target.name() + " did not become master in time") : Optional.empty();
    }

    // ---- Aborting the election, or waiting for its next step

    private boolean isOver() {
        return !deadline().isAfter(view.now());
    }

    private Instant deadline() {
        Instant ofAttempt = attempt.startedAt().plus(view.intent().deadlines().attempt());
        return memory.attempt()
                .map(stage -> stage.since().plus(view.intent().deadlines().stage()))
                .filter(ofAttempt::isBefore)
                .orElse(ofAttempt);
    }

    /// Aborts the election. Nodes cannot take back their votes, so the next election must use a higher epoch.
    FailoverStep abort(String why, CoordinatorState next) {
        return save(
                record.withAttempt(Optional.empty()),
                List.of(abortEvent(attempt, why + new Reachability(view).timeoutNote())),
                memory.aborting(next),
                "attempt of epoch " + attempt.epoch() + " was aborted: " + why);
    }

    static Emit abortEvent(Attempt attempt, String why) {
        Reason reason = attempt.kind() == FailoverKind.SWITCHOVER ? Reason.SWITCHOVER_FAILED : Reason.FAILOVER_ABORTED;
        return Action.emit(
                reason, "The " + attempt.kind().words() + " of epoch " + attempt.epoch() + " was aborted: " + why);
    }

    private FailoverStep save(SetRecord next, List<Emit> events, CoordinatorState nextMemory, String doing) {
        return new FailoverStep(
                List.of(new Action.SaveRecord(record.version(), next, events)),
                nextMemory,
                phase(view, attempt),
                doing);
    }

    FailoverStep waiting(List<Action> actions, String doing) {
        List<Action> all = new ArrayList<>(actions);
        Instant next = view.now().plus(Deadlines.COMMAND_RETRY);
        Instant deadline = deadline();
        all.add(new Action.WaitUntil(next.isAfter(deadline) && deadline.isAfter(view.now()) ? deadline : next, doing));
        return new FailoverStep(all, memory, phase(view, attempt), doing);
    }

    FailoverStep waitingShortly(List<Action> actions, String doing) {
        List<Action> all = new ArrayList<>(actions);
        all.add(new Action.WaitUntil(view.now().plus(Deadlines.SWITCHOVER_POLL), doing));
        return new FailoverStep(all, memory, phase(view, attempt), doing);
    }

    CoordinatorState memory() {
        return memory;
    }

    static Phase phase(ClusterView view, Attempt attempt) {
        return switch (attempt.kind()) {
            case BOOTSTRAP -> Phase.CREATING;
            case FAILOVER -> attempt.replacesMaster() ? Phase.FAILING_OVER : Phase.CREATING;
            case SWITCHOVER -> Phase.SWITCHING_OVER;
            case VOTERS -> SetPhase.whileChanging(view);
        };
    }
}
