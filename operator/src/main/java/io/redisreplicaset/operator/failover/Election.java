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

/// Evaluates one election: which nodes to ask for a vote, whether the votes form a quorum, and which node wins. A vote
/// is a durable promise to reject earlier epochs, and fences the node: it stops accepting writes.
///
/// It runs twice. A forecast first counts every responsive node that could vote, so that no node is fenced for an
/// election that must fail. The second run counts the actual votes.
final class Election {
    private final ClusterView view;
    private final FailoverKind kind;
    private final Optional<Voter> preferred;
    private final Optional<VoterGroup> wantedVoters;
    private final boolean bootstrapWaitOver;
    /// The voter list found in the nodes' own data, used if the set's status is lost or stale. Present until a
    /// write quorum of those voters has confirmed a new master's epoch.
    private final Optional<LatestMarker> unrecorded;

    /// @param preferred the node that wins a tie
    /// @param wantedVoters the new voters, for a voter change
    /// @param bootstrapWaitOver whether bootstrap may stop waiting for the remaining nodes
    Election(
            ClusterView view,
            FailoverKind kind,
            Optional<Voter> preferred,
            Optional<VoterGroup> wantedVoters,
            boolean bootstrapWaitOver) {
        // Recover the voter list from the nodes' data, except for a voter change, where only the master votes.
        this.unrecorded = kind == FailoverKind.VOTERS ? Optional.empty() : LatestMarker.ofUnknownPredecessor(view);
        this.view = unrecorded
                .map(marker -> view.with(view.record().withVoters(marker.voters(), Optional.empty())))
                .orElse(view);
        this.kind = kind;
        this.preferred = preferred;
        this.wantedVoters = wantedVoters;
        this.bootstrapWaitOver = bootstrapWaitOver;
    }

    /// Whether the user's allow-data-loss annotation applies. Its value is an epoch, and it expires once a master
    /// is chosen in a later one.
    static boolean dataLossIsAllowed(ClusterView view) {
        SetRecord record = view.record();
        return view.intent().allowDataLoss().isPresent()
                && view.intent().allowDataLoss().getAsLong() >= record.targetedEpoch()
                && view.intent().allowDataLoss().getAsLong() <= record.epoch();
    }

    /// Returns the data nodes that are asked to vote in this election.
    List<ObservedNode> electorate() {
        List<ObservedNode> nodes = view.observed().nodes();
        if (kind == FailoverKind.VOTERS) {
            // A voter change asks only the master: it holds every committed write unless it has restarted.
            return nodes.stream()
                    .filter(node -> preferred
                            .filter(voter -> voter.name().equals(node.name()))
                            .isPresent())
                    .toList();
        }
        boolean asksAll = kind == FailoverKind.BOOTSTRAP || dataLossIsAllowed(view);
        Set<String> names = view.record().groups().stream()
                .flatMap(group -> group.voters().stream())
                .map(Voter::name)
                .collect(Collectors.toSet());
        return nodes.stream()
                .filter(node ->
                        names.contains(node.name()) || (asksAll && view.intent().wants(node.name())))
                .toList();
    }

    /// Predicts the election result before any vote is requested, assuming that every node able to vote does so.
    ElectionResult forecast() {
        ElectionResult result = evaluate(this::canPromise, true);
        return result instanceof ElectionResult.Lacking(String why, boolean isRisk)
                ? new ElectionResult.Lacking(why + unableToPromise(), isRisk)
                : result;
    }

    /// Returns why a switchover or voter change would lack a quorum of votes, so that no node stops serving in
    /// vain. Picks no winner, because the intended master has yet to catch up.
    ///
    /// @param isCounted selects the nodes to count
    Optional<String> lackingPromises(Predicate<ObservedNode> isCounted) {
        Map<String, Candidate> voters = promisers(isCounted, this::canPromise, true);
        voters.keySet().removeIf(id -> !view.record().isVoter(id));
        return rule(voters).lacking(view.record().groups()).map(lacking -> lacking + unableToPromise());
    }

    /// Returns a message suffix that lists the reachable nodes that cannot vote, due to a long command or a disk error.
    private String unableToPromise() {
        return electorate().stream()
                .flatMap(node -> view
                        .fresh(node)
                        .filter(status -> !canPromise(status))
                        .map(status -> status.canPromise()
                                ? "; " + node.name() + " cannot vote until its command finishes"
                                : "; the disk of " + node.name() + " cannot store a vote: "
                                        + status.disk().error())
                        .stream())
                .collect(Collectors.joining());
    }

    private boolean canPromise(NodeStatus status) {
        return status.canPromise() && !view.busyNodes().cannotPromise(status);
    }

    /// Returns the election result from the votes that nodes have actually granted to `coordinator` for `epoch`.
    ElectionResult result(long epoch, String coordinator) {
        Optional<Long> later = electorate().stream()
                .flatMap(node -> node.status().known().stream())
                .map(NodeStatus::promisedEpoch)
                .filter(promised -> promised > epoch)
                .max(Comparator.naturalOrder());
        return later.<ElectionResult>map(ElectionResult.Superseded::new)
                .orElseGet(() -> evaluate(status -> status.hasPromised(epoch, coordinator), false));
    }

    private Map<String, Candidate> promisers(
            Predicate<ObservedNode> isCounted, Predicate<NodeStatus> hasPromised, boolean isForecast) {
        Map<String, Candidate> promisers = new LinkedHashMap<>();
        for (ObservedNode node : electorate().stream().filter(isCounted).toList()) {
            Optional<NodeStatus> status =
                    isForecast ? view.fresh(node) : node.status().known();
            status.filter(hasPromised)
                    .map(known -> Candidate.of(view, node, known))
                    .map(candidate -> isForecast ? candidate.onceFenced(view) : candidate)
                    .ifPresent(candidate -> promisers.put(candidate.voter().nodeId(), candidate));
        }
        return promisers;
    }

    private ElectionResult evaluate(Predicate<NodeStatus> hasPromised, boolean isForecast) {
        Map<String, Candidate> promisers = promisers(_ -> true, hasPromised, isForecast);
        BootstrapElection start = new BootstrapElection(view, preferred, inOrder(promisers.values()));
        if (kind == FailoverKind.BOOTSTRAP && view.intent().disks() == StorageKind.RESTORED_VOLUMES) {
            return start.restored();
        }
        return waitForAll(promisers.size())
                .or(() -> start.risk()
                        .filter(_ -> !dataLossIsAllowed(view))
                        .map(risk -> new ElectionResult.Lacking(risk, true)))
                .orElseGet(() -> view.record().groups().isEmpty() || discardsVoters(promisers.keySet())
                        ? start.result()
                        : amongVoters(promisers));
    }

    /// Makes bootstrap wait a while for all nodes, because a late one may have the most recent data.
    private Optional<ElectionResult> waitForAll(int promisers) {
        int wanted = view.intent().replicas();
        int needed = !bootstrapWaitOver ? wanted : unrecorded.isPresent() ? 0 : wanted / 2 + 1;
        return kind != FailoverKind.BOOTSTRAP || promisers >= needed
                ? Optional.empty()
                : Optional.of(new ElectionResult.Lacking(
                        "bootstrap waits for " + needed + " of " + wanted + " nodes, " + promisers + " available",
                        false));
    }

    /// Whether this bootstrap discards existing voters, which happens only if all their disks are lost. See
    /// [LostDisks].
    private boolean discardsVoters(Set<String> promisers) {
        return kind == FailoverKind.BOOTSTRAP
                && unrecorded.isEmpty()
                && promisers.stream().noneMatch(view.record()::isVoter);
    }

    // ------------------------------------------------------------------ an initialized replica set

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
                && (!allAccountedFor || learnersHoldData() || backupWasNeverCopied())) {
            lacking = Optional.of("the reachable voters are empty, and other nodes may hold data");
        }
        if (lacking.isPresent()) {
            return Election.dataLossIsAllowed(view) && kind != FailoverKind.VOTERS
                    ? electWithDataLoss(promisers)
                    : new ElectionResult.Lacking(lacking.get(), noVoterIsPending(groups) || allDesiredCanPromise());
        }
        return isRecoveryGroup() && !newVotersHoldAll(voters)
                ? new ElectionResult.Lacking("the new voters have not caught up with the master", false)
                : chooseOrAskPermission(voters, promisers);
    }

    /// Picks the winner, or waits if only a busy voter has the latest writes. After the busy timeout, the user may give
    /// up those writes with allow-data-loss.
    private ElectionResult chooseOrAskPermission(Map<String, Candidate> voters, Map<String, Candidate> promisers) {
        ElectionResult result = choose(voters);
        boolean isHeldUp = result instanceof ElectionResult.Lacking(String _, boolean isRisk)
                && isRisk
                && voters.values().stream().anyMatch(Candidate::isBusy);
        return isHeldUp && dataLossIsAllowed(view) && kind != FailoverKind.VOTERS
                ? electWithDataLoss(promisers)
                : result;
    }

    /// Tries the election without busy nodes, which could not serve, and without a partitioned master, which no replica
    /// could follow. Returns empty unless the remaining voters form a quorum.
    private Optional<ElectionResult> amongThoseThatCanServe(Map<String, Candidate> voters) {
        Map<String, Candidate> eligible = new LinkedHashMap<>(voters);
        eligible.values().removeIf(candidate -> candidate.isBusy() || isPartitionedMaster(candidate, voters.values()));
        boolean isEnough = kind == FailoverKind.FAILOVER
                && eligible.size() < voters.size()
                && !allAreEmpty(eligible)
                && lacking(rule(eligible)).isEmpty();
        return isEnough && choose(eligible) instanceof ElectionResult.Won won ? Optional.of(won) : Optional.empty();
    }

    /// Returns why the votes are not a quorum, or empty if they are. The quorum is larger if the set's status was
    /// lost or is stale, because earlier voters may then be unknown.
    private Optional<String> lacking(ElectionRule rule) {
        return unrecorded
                .filter(_ -> !rule.latestMasterPromised())
                .flatMap(marker -> marker.lacking(rule.promisedIntact(), view.intent()))
                .or(() -> rule.lacking(view.record().groups()));
    }

    /// Whether the candidate is a master that most other voters cannot reach. Excludes a restarted master, because its
    /// peers have had no time to reconnect.
    private boolean isPartitionedMaster(Candidate candidate, Collection<Candidate> all) {
        NodeStatus status = candidate.status();
        long longMillis = 2 * view.intent().detectionTimeout().toMillis();
        long disconnected = all.stream()
                .filter(other -> !other.equals(candidate))
                .filter(other -> other.status()
                        .peer(candidate.voter().name())
                        .filter(peer -> peer.heardMillis() >= longMillis)
                        .isPresent())
                .count();
        return status.isUnbrokenMasterOf(status.epoch()) && disconnected > (all.size() - 1) / 2;
    }

    /// Whether this election replaces a stuck membership change. If neither the old nor the new voters of that
    /// change can reach a write quorum, a third set of voters, the recovery group, replaces both.
    boolean isRecoveryGroup() {
        return kind == FailoverKind.VOTERS
                && view.record().unfinished().isPresent()
                && wantedVoters
                        .filter(group -> view.record().groups().stream().noneMatch(group::isSameAs))
                        .isPresent();
    }

    /// Whether a write quorum of the voters that replace a stuck membership change has reached the master's final
    /// offset. Later elections ask only these voters, so they must first hold every committed write.
    private boolean newVotersHoldAll(Map<String, Candidate> promisers) {
        VoterGroup group = wantedVoters.orElseThrow();
        Optional<HistoryPosition> masters =
                promisers.values().stream().map(Candidate::position).max(Comparator.naturalOrder());
        long holders = group.voters().stream()
                .flatMap(voter -> view.fresh(voter).stream())
                .filter(status -> masters.filter(status.position()::equals).isPresent())
                .filter(status -> !status.disk().isAwaited())
                .count();
        return holders >= group.writeQuorum();
    }

    private ElectionRule rule(Map<String, Candidate> voters) {
        Set<String> intact = voters.entrySet().stream()
                .filter(entry -> entry.getValue().status().intact())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        Set<String> gone = view.record().groups().stream()
                .flatMap(group -> group.voters().stream())
                .filter(view::isGone)
                .map(Voter::nodeId)
                .collect(Collectors.toSet());
        // The latest master's vote alone is a quorum, but only if the status really names the latest master. A node
        // with data from a later epoch proves that it does not.
        long latest = view.record().targetedEpoch();
        boolean latestMaster = !view.recordIsBehind()
                && voters.values().stream()
                        .anyMatch(candidate -> candidate.status().isUnbrokenMasterOf(latest))
                && view.observed().nodes().stream()
                        .flatMap(node -> node.status().known().stream())
                        .noneMatch(status -> status.historyEpoch() > latest);
        return new ElectionRule(view.durability(), intact, voters.keySet(), gone, latestMaster);
    }

    private static boolean allAreEmpty(Map<String, Candidate> voters) {
        return voters.values().stream()
                .noneMatch(candidate -> candidate.status().hasHistory());
    }

    /// Called if all voters are empty: whether the node that restored the backup was lost before any replica synced.
    private boolean backupWasNeverCopied() {
        SetRecord record = view.record();
        return view.intent().isRestored()
                && record.master()
                        .filter(master -> master.epoch() > record.rootEpoch())
                        .isEmpty();
    }

    /// Whether a non-voter holds data. If so, electing an empty voter would discard that data.
    private boolean learnersHoldData() {
        return view.observed().nodes().stream()
                .flatMap(node -> node.status().known().stream())
                .anyMatch(status -> !view.record().isVoter(status.nodeId()) && status.hasHistory());
    }

    /// Whether waiting cannot bring more votes: every voter can already vote, has lost its disk, or has exceeded
    /// the busy timeout in one command.
    private boolean noVoterIsPending(List<VoterGroup> groups) {
        return groups.stream()
                .flatMap(group -> group.voters().stream())
                .allMatch(voter -> view.isGone(voter)
                        || view.fresh(voter)
                                .filter(status ->
                                        canPromise(status) || view.busyNodes().isOverdue(status))
                                .isPresent());
    }

    /// Whether the voter list was recovered from the nodes' data, and every pod in the spec can vote. Waiting is
    /// then pointless: a missing voter was removed by a scale-down or has lost its disk.
    private boolean allDesiredCanPromise() {
        return unrecorded.isPresent()
                && view.intent().names().stream()
                        .allMatch(name ->
                                view.fresh(name).filter(NodeStatus::canPromise).isPresent());
    }

    private ElectionResult choose(Map<String, Candidate> voters) {
        List<Candidate> own =
                voters.values().stream().filter(this::isOwnLineage).toList();
        Optional<HistoryPosition> max = own.stream().map(Candidate::position).max(Comparator.naturalOrder());
        if (max.isEmpty()) {
            return new ElectionResult.Lacking(
                    "all nodes that voted hold an unrelated data set (different root epoch)", true);
        }
        boolean isAsync = view.durability() == Durability.ASYNC;
        List<Candidate> ranked = own.stream()
                .filter(candidate -> isAsync || candidate.position().equals(max.get()))
                .sorted(new CandidateOrder(preferred))
                .toList();
        Candidate first = ranked.getFirst();
        boolean isOverdue = view.busyNodes().isOverdue(first.status());
        // In Async mode, pass over a busy node with the latest writes once the busy timeout has expired.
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
        VoterGroup votersToBe = votersToBe(best.get(), voters.keySet());
        return new ElectionResult.Won(
                best.get().voter(),
                votersToBe,
                best.get().rootEpoch(view.record()),
                votersBefore(),
                "is the best of " + voters.size() + " that voted, with "
                        + best.get().position().inWords(),
                Optional.empty());
    }

    private VotersBefore votersBefore() {
        if (unrecorded.isPresent()) {
            return VotersBefore.ARE_UNKNOWN;
        }
        return isRecoveryGroup() ? VotersBefore.ARE_DISMISSED : VotersBefore.ARE_ASKED;
    }

    private boolean isOwnLineage(Candidate candidate) {
        long root = candidate.status().rootEpoch();
        return root == 0
                || root
                        == unrecorded
                                .map(LatestMarker::rootEpoch)
                                .orElse(view.record().rootEpoch());
    }

    /// Chooses the voters that the new master starts with. During an unfinished membership change these must be its
    /// old or its new voters; the new ones are preferred if they can reach a write quorum now.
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

    private ElectionResult electWithDataLoss(Map<String, Candidate> promisers) {
        List<Candidate> all = inOrder(promisers.values());
        return all.stream()
                .filter(candidate -> !candidate.isBusy())
                .min(Comparator.comparing((Candidate candidate) -> !isOwnLineage(candidate))
                        .thenComparing(new CandidateOrder(preferred)))
                .<ElectionResult>map(winner -> new ElectionResult.Won(
                        winner.voter(),
                        view.intent()
                                .groupOf(all.stream()
                                        .filter(candidate -> !candidate.isBusy())
                                        .map(Candidate::voter)
                                        .toList()),
                        winner.rootEpoch(view.record()),
                        VotersBefore.ARE_DISMISSED,
                        "holds " + winner.position().inWords()
                                + ", the most recent among the reachable nodes; by allow-data-loss",
                        Optional.of("allow-data-loss: "
                                + view.intent().allowDataLoss().orElseThrow())))
                .orElseGet(() -> new ElectionResult.Lacking("no reachable node can be promoted", false));
    }

    private static List<Candidate> inOrder(Collection<Candidate> candidates) {
        return candidates.stream()
                .sorted(Comparator.comparingInt(
                        candidate -> SetIntent.ordinalOf(candidate.voter().name())))
                .toList();
    }
}
