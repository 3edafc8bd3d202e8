package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.topology.model.Activity;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.HistoryPosition;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.PeerLinks;
import io.redisreplicaset.operator.topology.model.SetIntent;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import java.util.Comparator;
import java.util.Optional;

/// Ranks the candidates for master. In order of importance, it prefers a node that:
///
/// 1. has replicated data, and is not empty;
/// 2. has the latest writes, by epoch and then by offset;
/// 3. is not stuck in a long command, then one that is not cut off, and then one whose replication has not stalled;
/// 4. is not going out of service, which would force another change of master;
/// 5. was requested as the new master;
/// 6. has no mismatched data, then one that is not running a script, and then one that uses the spec's
///    durability mode;
/// 7. has the lower `replica-priority`, with 0 last;
/// 8. has the lower ordinal.
///
/// The first two protect data and are never overridden; the rest are preferences.
final class CandidateOrder implements Comparator<CandidateOrder.Candidate> {
    /// A node that has voted in this election and could become master, with the status that it reported.
    ///
    /// @param isLeaving it is terminating or the user took it out of service, so it could not stay master
    /// @param isBusy it is running a long command and cannot serve as master now
    /// @param isCutOff it would take no writes as master: see [PeerLinks#isCutOff]
    /// @param runsOtherMode its durability mode differs from the spec
    record Candidate(
            Voter voter,
            NodeStatus status,
            boolean isLeaving,
            boolean isBusy,
            boolean isCutOff,
            boolean isStalled,
            boolean isMismatched,
            boolean runsOtherMode) {

        static Candidate of(ClusterView view, ObservedNode node, NodeStatus status) {
            return new Candidate(
                    new Voter(status.nodeId(), node.name()),
                    status,
                    node.deleting() || status.shuttingDown() || view.intent().fences(node.name()),
                    view.busyNodes().isBusy(status),
                    new PeerLinks(view).isCutOff(node.name()),
                    view.busyNodes().isStalled(status),
                    view.intent().isMismatched(node.name()),
                    status.durability()
                            .filter(mode -> mode != view.intent().durability())
                            .isPresent());
        }

        /// An empty data node fits every lineage.
        boolean isOfLineage(long rootEpoch) {
            return status.rootEpoch() == 0 || status.rootEpoch() == rootEpoch;
        }

        /// Returns the candidate as it will be after voting. The vote request (FENCE) kills a running script
        /// that has not written anything, so such a node will no longer be busy.
        Candidate onceFenced(ClusterView view) {
            boolean isFreed = status.activity().work() == Activity.Work.KILLABLE_SCRIPT
                    && !view.busyNodes().isOverdue(status);
            return new Candidate(
                    voter, status, isLeaving, isBusy && !isFreed, isCutOff, isStalled, isMismatched, runsOtherMode);
        }

        /// Whether the node is running a script. Other short delays, such as a GC pause, do not lower its rank.
        boolean runsScript() {
            return status.activity().isOccupied() && status.activity().work() != Activity.Work.COMMAND;
        }

        /// Returns the epoch in which this node's data set was first created. Nodes with different values hold
        /// unrelated data. An empty node gets the current election's epoch.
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
                .thenComparing(Candidate::isCutOff)
                .thenComparing(Candidate::isStalled)
                .thenComparing(Candidate::isLeaving)
                .thenComparing(candidate -> !preferred.equals(Optional.of(candidate.voter())))
                .thenComparing(Candidate::isMismatched)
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
