package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.failover.CandidateOrder.Candidate;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.model.VoterGroup;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/// Evaluates one election: whether enough of its [Electorate] have voted, and which node wins. A node that
/// votes stops accepting writes, and permanently rejects the masters of earlier elections.
///
/// Each election is evaluated twice. First, a forecast assumes that every available node votes, so that writes are not
/// stopped for an election that must fail. Then the actual votes are counted.
final class Election {
    private final Electorate electorate;
    /// Computes the result from the nodes that have voted, by node id.
    private final Function<Map<String, Candidate>, ElectionResult> decision;

    private Election(Electorate electorate, Function<Map<String, Candidate>, ElectionResult> decision) {
        this.electorate = electorate;
        this.decision = decision;
    }

    /// Returns the election of an open attempt. A bootstrap waits for no more nodes, because enough of them had
    /// answered when it began.
    static Election of(Attempt attempt, ClusterView view, OutageMemory outage) {
        return switch (attempt.kind()) {
            case BOOTSTRAP -> bootstrap(view, outage, attempt.target(), true);
            case FAILOVER -> failover(view, outage, attempt.target());
            case SWITCHOVER -> switchover(view, outage, attempt.target());
            case VOTERS -> voterChange(view, outage, attempt.target().orElseThrow(), attempt.votersToBe());
        };
    }

    /// @param isWaitOver whether a new replica set may elect its first master without waiting for all nodes
    static Election bootstrap(ClusterView view, OutageMemory outage, Optional<Voter> preferred, boolean isWaitOver) {
        var voters = FailoverElection.of(view, new WinnerChoice(view, outage, preferred), Optional.empty(), true);
        return new Election(
                voters.electorate(),
                promisers -> new BootstrapElection(voters.view(), preferred, Electorate.byOrdinal(promisers))
                        .result(voters.unrecorded().isPresent(), isWaitOver)
                        .orElseGet(() -> voters.amongAll(promisers)));
    }

    /// @param preferred the node that wins a tie
    static Election failover(ClusterView view, OutageMemory outage, Optional<Voter> preferred) {
        var voters = FailoverElection.of(view, new WinnerChoice(view, outage, preferred), outage.dueLoss(view), false);
        return new Election(
                voters.electorate(),
                promisers -> voters.amongThoseThatCanServe(promisers).orElseGet(() -> voters.amongAll(promisers)));
    }

    static Election switchover(ClusterView view, OutageMemory outage, Optional<Voter> target) {
        var voters = FailoverElection.of(view, new WinnerChoice(view, outage, target), Optional.empty(), false);
        return new Election(voters.electorate(), voters::amongAll);
    }

    /// @param wanted the new voters; empty keeps the recorded ones
    static Election voterChange(ClusterView view, OutageMemory outage, Voter master, Optional<VoterGroup> wanted) {
        var change = new VoterChange(view, new WinnerChoice(view, outage, Optional.of(master)), master, wanted);
        return new Election(change.electorate(), change::result);
    }

    /// Returns the data nodes that are asked to vote in this election.
    List<ObservedNode> electorate() {
        return electorate.nodes();
    }

    /// Predicts the election result before any vote is requested, assuming that every node able to vote does so.
    ElectionResult forecast() {
        ElectionResult result = decision.apply(electorate.expected(_ -> true));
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
        ClusterView view = electorate.view();
        VoteCount count = VoteCount.of(view, Optional.empty(), electorate.expected(isCounted));
        return electorate
                .requiredMaster()
                .filter(master -> !count.voters().containsKey(master.nodeId()))
                .map(_ -> "the master must vote")
                .or(() -> count.rule().lacking(view.record().groups()))
                .map(lacking -> lacking + electorate.unableToPromise());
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
                .orElseGet(() -> decision.apply(electorate.promised(epoch, coordinator)));
    }
}
