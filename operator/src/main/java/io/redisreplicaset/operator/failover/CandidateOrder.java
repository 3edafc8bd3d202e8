package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.topology.model.Activity;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.HistoryPosition;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import java.util.Comparator;
import java.util.Optional;

/// Ranks the candidates for promotion, best first:
///
/// 1. a node with replication history before an empty one;
/// 2. the most up to date, by history epoch and then by offset;
/// 3. not busy, then not stalled;
/// 4. not leaving, since that would need another change of master immediately;
/// 5. the attempt's preferred target;
/// 6. not running a script, then running the desired durability mode;
/// 7. the lower `replica-priority`, with 0 last;
/// 8. the lower ordinal.
///
/// The first two protect data and are never overridden; the rest are preferences.
final class CandidateOrder implements Comparator<CandidateOrder.Candidate> {
    /// A node that promised the new epoch, with the status that it reported.
    ///
    /// @param isLeaving it is terminating, or fenced by annotation, and would need an immediate switchover
    /// @param isBusy it is in a long command and cannot serve as master now
    /// @param runsOtherMode its durability mode differs from the spec
    record Candidate(
            Voter voter,
            NodeStatus status,
            boolean isLeaving,
            boolean isBusy,
            boolean isStalled,
            boolean runsOtherMode) {

        static Candidate of(ClusterView view, ObservedNode node, NodeStatus status) {
            return new Candidate(
                    new Voter(status.nodeId(), node.name()),
                    status,
                    node.deleting() || status.shuttingDown() || view.intent().fences(node.name()),
                    view.busyNodes().isBusy(status),
                    view.busyNodes().isStalled(status),
                    status.durability()
                            .filter(mode -> mode != view.intent().durability())
                            .isPresent());
        }

        /// Predicts the candidate's state after it has voted: the FENCE command kills a script that has not written.
        Candidate onceFenced(ClusterView view) {
            boolean isFreed = status.activity().work() == Activity.Work.KILLABLE_SCRIPT
                    && !view.busyNodes().isOverdue(status);
            return new Candidate(voter, status, isLeaving, isBusy && !isFreed, isStalled, runsOtherMode);
        }

        /// Whether the node is running a script. Other short delays, such as a GC pause, do not lower its rank.
        boolean runsScript() {
            return status.activity().isOccupied() && status.activity().work() != Activity.Work.COMMAND;
        }

        /// The epoch in which the node's data set began from empty; it distinguishes unrelated data sets. For
        /// an empty node, the epoch of the current election.
        long rootEpoch(SetRecord record) {
            return status.rootEpoch() > 0
                    ? status.rootEpoch()
                    : record.attempt().map(Attempt::epoch).orElse(0L);
        }

        HistoryPosition position() {
            return status.position();
        }
    }

    private final Comparator<Candidate> order;

    CandidateOrder(Optional<Voter> preferred) {
        order = Comparator.comparing(
                        (Candidate candidate) -> !candidate.status().hasHistory())
                .thenComparing(Candidate::position, Comparator.reverseOrder())
                .thenComparing(Candidate::isBusy)
                .thenComparing(Candidate::isStalled)
                .thenComparing(Candidate::isLeaving)
                .thenComparing(candidate -> !preferred.equals(Optional.of(candidate.voter())))
                .thenComparing(Candidate::runsScript)
                .thenComparing(Candidate::runsOtherMode)
                .thenComparingLong(candidate -> candidate.status().priorityRank())
                .thenComparingInt(
                        candidate -> SetIntent.ordinalOf(candidate.voter().name()));
    }

    @Override
    public int compare(Candidate a, Candidate b) {
        return order.compare(a, b);
    }
}
