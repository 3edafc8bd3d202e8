package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.Durability;
import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.failover.CandidateOrder.Candidate;
import io.redisreplicaset.operator.failover.ElectionResult.VotersBefore;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.HistoryPosition;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.StorageKind;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Evaluates one election: whether enough of its [Electorate] have voted, and which node wins. A node that
/// votes stops accepting writes, and permanently rejects the masters of earlier elections.
///
/// Each election is evaluated twice. First, a forecast assumes that every available node votes, so that writes are not
/// stopped for an election that must fail. Then the actual votes are counted.
final class Election {
    private final ClusterView view;
    private final Optional<Voter> lastTarget;
    private final FailoverKind kind;
    private final Optional<Voter> preferred;
    private final Optional<VoterGroup> wantedVoters;
    private final boolean bootstrapWaitOver;
    private final Optional<LossCountdown> dueLoss;
    private final Electorate electorate;
    /// The list of voting nodes, recovered from the nodes' own data because the replica set's status was lost or
    /// outdated. Empty in the normal case, and again once a majority of them has confirmed a new master.
    private final Optional<LatestMarker> unrecorded;

    /// @param preferred the node that wins a tie
    /// @param wantedVoters the new list of voting nodes, if this election changes that list
    /// @param bootstrapWaitOver whether a new replica set may elect its first master without waiting for all nodes
    Election(
            ClusterView view,
            OutageMemory outage,
            FailoverKind kind,
            Optional<Voter> preferred,
            Optional<VoterGroup> wantedVoters,
            boolean bootstrapWaitOver) {
        // If the status is lost or outdated, recover the list of voting nodes from the nodes' data. An election that
        // only changes that list skips this, because it keeps the recorded master.
        this.unrecorded = kind == FailoverKind.VOTERS ? Optional.empty() : LatestMarker.ofUnknownPredecessor(view);
        this.view = unrecorded
                .map(marker -> view.with(view.record().withVoters(marker.voters(), Optional.empty())))
                .orElse(view);
        this.lastTarget = outage.lastTarget(view.record());
        this.dueLoss = outage.dueLoss(view).filter(_ -> kind == FailoverKind.FAILOVER);
        this.kind = kind;
        this.preferred = preferred;
        this.wantedVoters = wantedVoters;
        this.bootstrapWaitOver = bootstrapWaitOver;
        this.electorate = Electorate.of(this.view, kind, preferred, dueLoss.isPresent());
    }

    private boolean mayLoseData(Map<String, Candidate> promisers) {
        return (DataLossElection.isApproved(view) && kind != FailoverKind.VOTERS)
                || dueLoss.filter(countdown -> countdown.approves(new LossPolicy(view, promisers)))
                        .isPresent();
    }

    /// Returns the data nodes that are asked to vote in this election.
    List<ObservedNode> electorate() {
        return electorate.nodes();
    }

    /// Predicts the election result before any vote is requested, assuming that every node able to vote does so.
    ElectionResult forecast() {
        ElectionResult result = evaluate(electorate.expected(_ -> true));
        return result instanceof ElectionResult.Lacking(String why, boolean isRisk)
                ? new ElectionResult.Lacking(why + electorate.unableToPromise(), isRisk)
                : result;
    }

    /// Checks that a planned election, such as a switchover, could get enough votes, so that writes are not stopped
    /// in vain. Returns the reason if it could not. It picks no winner, because the future master has yet to catch
    /// up.
    ///
    /// @param isCounted selects the nodes whose votes to count
    Optional<String> lackingPromises(Predicate<ObservedNode> isCounted) {
        Map<String, Candidate> voters = electorate.expected(isCounted);
        voters.keySet().removeIf(id -> !view.record().isVoter(id));
        if (kind == FailoverKind.VOTERS
                && view.record().hasOpenPermit()
                && voters.values().stream().noneMatch(this::mayWin)) {
            return Optional.of("the master must vote" + electorate.unableToPromise());
        }
        return rule(voters).lacking(view.record().groups()).map(lacking -> lacking + electorate.unableToPromise());
    }

    /// Counts the votes that were actually cast, and returns the result. A vote counts only if it is for this `epoch`
    /// and was granted to the operator process `coordinator`.
    ElectionResult result(long epoch, String coordinator) {
        Optional<Long> later = electorate().stream()
                .flatMap(node -> node.status().known().stream())
                .map(NodeStatus::promisedEpoch)
                .filter(promised -> promised > epoch)
                .max(Comparator.naturalOrder());
        return later.<ElectionResult>map(ElectionResult.Superseded::new)
                .orElseGet(() -> evaluate(electorate.promised(epoch, coordinator)));
    }

    private ElectionResult evaluate(Map<String, Candidate> promisers) {
        BootstrapElection start = new BootstrapElection(view, preferred, inOrder(promisers.values()));
        if (kind == FailoverKind.BOOTSTRAP && view.intent().disks() == StorageKind.RESTORED_VOLUMES) {
            return start.restored();
        }
        return waitForAll(promisers.size())
                .or(() -> start.risk()
                        .filter(_ -> !DataLossElection.isApproved(view))
                        .map(risk -> new ElectionResult.Lacking(risk, true)))
                .orElseGet(() -> view.record().groups().isEmpty() || discardsVoters(promisers.keySet())
                        ? start.result()
                        : amongVoters(promisers));
    }

    /// Delays a replica set's first election for a limited time until all nodes are up, because a late node may
    /// have the newest data.
    private Optional<ElectionResult> waitForAll(int promisers) {
        int wanted = view.intent().replicas();
        int needed = !bootstrapWaitOver || RecycledVolumes.needsNoApproval(view)
                ? wanted
                : unrecorded.isPresent() ? 0 : wanted / 2 + 1;
        return kind != FailoverKind.BOOTSTRAP || promisers >= needed
                ? Optional.empty()
                : Optional.of(new ElectionResult.Lacking(
                        "bootstrap waits for " + needed + " of " + wanted + " nodes, " + promisers + " available",
                        false));
    }

    /// Whether this election starts the replica set over with new voting nodes. That happens only if all previous
    /// ones have lost their disks; see [LostDisks].
    private boolean discardsVoters(Set<String> promisers) {
        return kind == FailoverKind.BOOTSTRAP
                && unrecorded.isEmpty()
                && promisers.stream().noneMatch(view.record()::isVoter);
    }

    // ---- Electing a master in a replica set that is already initialized

    private ElectionResult amongVoters(Map<String, Candidate> promisers) {
        List<VoterGroup> groups = view.record().groups();
        Map<String, Candidate> voters = new LinkedHashMap<>(promisers);
        voters.keySet().removeIf(id -> !view.record().isVoter(id));
        Optional<ElectionResult> among = amongThoseThatCanServe(voters);
        if (among.isPresent()) {
            return among.get();
        }
        ElectionRule rule = rule(voters);
        boolean allAccountedFor = groups.stream().allMatch(rule::allAreAccountedFor);
        boolean noOtherNodeIsAhead = view.durability() == Durability.ASYNC && allAccountedFor;
        Optional<String> lacking = noOtherNodeIsAhead ? rule.lacking(groups) : lacking(rule);
        if (lacking.isEmpty()
                && allAreEmpty(voters)
                && (!allAccountedFor || learnersHoldData() || backupWasNeverCopied(view))) {
            lacking = Optional.of("the reachable voters are empty, and other nodes may hold data");
        }
        if (lacking.isPresent()) {
            return mayLoseData(promisers)
                    ? electWithDataLoss(promisers, lacking.get())
                    : new ElectionResult.Lacking(
                            lacking.get(), electorate.noVoterIsPending() || allDesiredCanPromise());
        }
        return isRecoveryGroup() && !newVotersHoldAll(voters)
                ? new ElectionResult.Lacking("the new voters have not caught up with the master", false)
                : chooseOrAskPermission(voters, promisers);
    }

    /// Picks the new master. If the only node with the latest writes is stuck in a long command, the election waits
    /// for it. After `busyTimeoutMillis`, the user can give up those writes with the `allow-data-loss` annotation.
    private ElectionResult chooseOrAskPermission(Map<String, Candidate> voters, Map<String, Candidate> promisers) {
        ElectionResult result = choose(voters, voters);
        boolean isHeldUp = result instanceof ElectionResult.Lacking(String _, boolean isRisk)
                && isRisk
                && voters.values().stream().anyMatch(Candidate::isBusy);
        return isHeldUp && mayLoseData(promisers)
                ? electWithDataLoss(promisers, result.obstacle().orElseThrow())
                : result;
    }

    /// Tries to elect a master among only the [ServingCandidates]. Returns empty if their votes are too few.
    private Optional<ElectionResult> amongThoseThatCanServe(Map<String, Candidate> voters) {
        Map<String, Candidate> eligible = ServingCandidates.among(voters, view);
        boolean isEnough = kind == FailoverKind.FAILOVER
                && eligible.size() < voters.size()
                && !allAreEmpty(eligible)
                && lacking(rule(eligible)).isEmpty();
        return isEnough && choose(eligible, voters) instanceof ElectionResult.Won won
                ? Optional.of(won)
                : Optional.empty();
    }

    /// Returns why there are too few votes to elect a master, or empty if there are enough. More votes are needed
    /// if the replica set's status was lost or is outdated, because it may omit some voting nodes.
    private Optional<String> lacking(ElectionRule rule) {
        return unrecorded
                .filter(_ -> !rule.latestMasterPromised())
                .flatMap(marker -> marker.lacking(rule.promisedIntact(), view.intent()))
                .or(() -> rule.lacking(view.record().groups()));
    }

    /// Whether this election recovers from a stuck change of the voting nodes. A change is stuck if neither the old
    /// nor the new group has a majority available. A third group, the "recovery group", then replaces both.
    boolean isRecoveryGroup() {
        return kind == FailoverKind.VOTERS
                && view.record().unfinished().isPresent()
                && wantedVoters
                        .filter(group -> view.record().groups().stream().noneMatch(group::isSameAs))
                        .isPresent();
    }

    /// Whether a majority of the new voting nodes has fully caught up with the master. They must hold every
    /// committed write, because later elections will no longer ask the previous voters.
    private boolean newVotersHoldAll(Map<String, Candidate> promisers) {
        VoterGroup group = wantedVoters.orElseThrow();
        Optional<HistoryPosition> masters =
                promisers.values().stream().map(Candidate::position).max(Comparator.naturalOrder());
        long holders = group.voters().stream()
                .flatMap(voter -> view.fresh(voter).stream())
                .filter(status -> masters.filter(status.position()::equals).isPresent())
                .filter(status -> !status.disk().isAwaited() && status.hasStoredItsEpoch())
                .count();
        return holders >= group.writeQuorum();
    }

    private ElectionRule rule(Map<String, Candidate> voters) {
        Set<String> intact = voters.entrySet().stream()
                .filter(entry -> entry.getValue().status().intact())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        Set<String> gone = view.record().voters().stream()
                .filter(view::isGone)
                .map(Voter::nodeId)
                .collect(Collectors.toSet());
        boolean latestMaster = new LastWriters(view, voters).latestMasterPromised();
        Optional<HistoryPosition> missing = view.record()
                .unreplicated()
                .inherited()
                .filter(inherited -> voters.values().stream()
                        .filter(voter -> voter.isOfLineage(rootEpoch()))
                        .allMatch(voter -> voter.position().compareTo(inherited) < 0));
        return new ElectionRule(view.durability(), intact, voters.keySet(), gone, latestMaster, missing);
    }

    private static boolean allAreEmpty(Map<String, Candidate> voters) {
        return voters.values().stream()
                .noneMatch(candidate -> candidate.status().hasHistory());
    }

    /// Whether a restored backup may have been lost with the first master, before any replica copied it. Called
    /// only when all nodes that voted are empty.
    static boolean backupWasNeverCopied(ClusterView view) {
        SetRecord record = view.record();
        return view.intent().isRestored()
                && record.master()
                        .filter(master -> master.epoch() > record.rootEpoch())
                        .isEmpty();
    }

    /// Whether a node without voting rights holds data. Electing an empty node as master would wipe that data.
    private boolean learnersHoldData() {
        return view.observed().nodes().stream()
                .flatMap(node -> node.status().known().stream())
                .anyMatch(status -> !view.record().isVoter(status.nodeId()) && status.hasHistory());
    }

    /// Whether every pod in the spec is able to vote. Applies only if the list of voters had to be recovered from
    /// the nodes' data. Any voter that is still missing was then scaled away or has lost its disk, so waiting is
    /// pointless.
    private boolean allDesiredCanPromise() {
        return unrecorded.isPresent()
                && view.intent().names().stream()
                        .allMatch(name ->
                                view.fresh(name).filter(NodeStatus::canPromise).isPresent());
    }

    private ElectionResult choose(Map<String, Candidate> eligible, Map<String, Candidate> voters) {
        List<Candidate> own = eligible.values().stream()
                .filter(candidate -> candidate.isOfLineage(rootEpoch()))
                .toList();
        Optional<HistoryPosition> max = own.stream().map(Candidate::position).max(Comparator.naturalOrder());
        if (max.isEmpty()) {
            return new ElectionResult.Lacking(
                    "all nodes that voted hold an unrelated data set (different root epoch)", true);
        }
        boolean isAsync = view.durability() == Durability.ASYNC;
        List<Candidate> ranked = own.stream()
                .filter(candidate -> isAsync || candidate.position().equals(max.get()))
                .filter(candidate -> mayWin(candidate)
                        && (kind != FailoverKind.VOTERS || candidate.position().equals(max.get())))
                .sorted(new CandidateOrder(preferred))
                .toList();
        if (ranked.isEmpty()) {
            return new ElectionResult.Lacking("the master has not voted, or has a successor", false);
        }
        Candidate first = ranked.getFirst();
        boolean isOverdue = view.busyNodes().isOverdue(first.status());
        // If the best candidate is stuck in a long command, wait for it until `busyTimeoutMillis`. Then take the next
        // best, which in Async mode may lack the latest writes.
        Optional<Candidate> best = !first.isBusy()
                ? Optional.of(first)
                : ranked.stream()
                        .filter(other ->
                                isOverdue && !other.isBusy() && other.status().hasHistory())
                        .findFirst();
        if (best.isEmpty()) {
            String what = view.busyNodes().describe(first.status()).orElseThrow();
            return new ElectionResult.Lacking(
                    "waiting for " + first.voter().name() + ", which alone holds the latest writes and " + what,
                    isOverdue && own.size() > 1);
        }
        VoterGroup votersToBe = votersToBe(best.get(), eligible.keySet());
        // Winning proves that no write of a quorum mode is lost. For an Async write, only the last master can.
        boolean mayBeAsync = view.mayHaveAsyncWrites() || (unrecorded.isPresent() && view.showsAsync());
        LastWriters writers = new LastWriters(view, voters);
        List<Voter> uncovered = mayBeAsync ? writers.notCoveredBy(best.get(), lastTarget) : List.of();
        return new ElectionResult.Won(
                best.get().voter(),
                votersToBe,
                best.get().rootEpoch(view.record()),
                votersBefore(),
                "is the best of " + eligible.size() + " that voted, with "
                        + best.get().position().inWords(),
                writers.lossWithSuccessor()
                        .or(() -> uncovered.isEmpty() && !(mayBeAsync && writers.mayHaveUnrecordedMaster(best.get()))
                                ? Optional.empty()
                                : possibleLoss(best.get(), voters)),
                uncovered.stream()
                        .filter(voter -> !voters.containsKey(voter.nodeId()) && !view.isGone(voter))
                        .toList());
    }

    /// A change of voters keeps the master.
    private boolean mayWin(Candidate candidate) {
        return kind != FailoverKind.VOTERS
                || preferred
                        .filter(voter -> voter.name().equals(candidate.voter().name()))
                        .isPresent();
    }

    /// Describes what an `Async` winner may lack. A set that follows a source has acknowledged no writes itself.
    private Optional<PossibleLoss> possibleLoss(Candidate winner, Map<String, Candidate> voters) {
        Map<String, Candidate> notAhead = new LinkedHashMap<>(voters);
        notAhead.values().removeIf(voter -> voter.position().compareTo(winner.position()) > 0);
        String name = winner.voter().name();
        Optional<String> lacking = lacking(rule(notAhead).asInQuorumMode());
        if (lacking.isPresent()) {
            String how = winner.status().hasHistory()
                    ? name + " may lack writes that a majority had; to rule that out, " + lacking.get()
                    : "no voter has kept any data, so " + name + " starts empty";
            return Optional.of(new PossibleLoss(how, true));
        }
        return view.intent().followsSource() ? Optional.empty() : Optional.of(PossibleLoss.ofLastWrites(name));
    }

    private VotersBefore votersBefore() {
        if (unrecorded.isPresent()) {
            return VotersBefore.ARE_UNKNOWN;
        }
        return isRecoveryGroup() ? VotersBefore.ARE_DISMISSED : VotersBefore.ARE_ASKED;
    }

    private long rootEpoch() {
        return unrecorded.map(LatestMarker::rootEpoch).orElse(view.record().rootEpoch());
    }

    /// Chooses which nodes have voting rights under the new master. If a change of that list is unfinished, the
    /// result must be either the old list or the new one. The new list is preferred if a majority of it is
    /// available.
    private VoterGroup votersToBe(Candidate winner, Set<String> promised) {
        SetRecord record = view.record();
        if (kind == FailoverKind.VOTERS && wantedVoters.isPresent()) {
            return wantedVoters.get();
        }
        String id = winner.voter().nodeId();
        Optional<VoterGroup> newer = record.unfinished().filter(group -> group.contains(id));
        boolean newerCanCommit = newer.filter(group ->
                        group.nodeIds().stream().filter(promised::contains).count() >= group.writeQuorum())
                .isPresent();
        if (newer.isPresent() && (newerCanCommit || !record.config().contains(id))) {
            return newer.get();
        }
        return record.config();
    }

    private ElectionResult electWithDataLoss(Map<String, Candidate> promisers, String risk) {
        return new DataLossElection(view, rootEpoch(), preferred, inOrder(promisers.values())).result(risk);
    }

    private static List<Candidate> inOrder(Collection<Candidate> candidates) {
        return candidates.stream()
                .sorted(Comparator.comparingInt(
                        candidate -> SetIntent.ordinalOf(candidate.voter().name())))
                .toList();
    }
}
