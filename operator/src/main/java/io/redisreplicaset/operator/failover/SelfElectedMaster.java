package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.LastFailover;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Records a master that the voters elected under the open permit, and reports that failover with the times that the
/// data nodes measured.
final class SelfElectedMaster {
    private static final String REASON = "the data nodes elected a master without the operator";

    private SelfElectedMaster() {}

    static Optional<FailoverStep> adoption(ClusterView view, CoordinatorState memory) {
        SetRecord record = view.record();
        if (!record.hasOpenPermit()) {
            return Optional.empty();
        }
        return record.config().voters().stream()
                .flatMap(voter -> view.fresh(voter).stream())
                .filter(status -> status.isSelfElected() && record.mayBeSelfElected(status.epoch()))
                .max(Comparator.comparingLong(NodeStatus::epoch))
                .map(status -> adopt(view, status, memory));
    }

    /// Returns what a failover's reason must add if a master has failed before its adoption, or else "". That master
    /// was self-elected, or the target of an aborted [PermitRenewal].
    static String noteOnLostWinner(ClusterView view) {
        return view.observed().nodes().stream()
                .flatMap(node -> view.fresh(node).stream())
                .map(NodeStatus::historyEpoch)
                .filter(epoch -> view.record().hasOpenPermit() && view.record().mayBeSelfElected(epoch))
                .max(Comparator.naturalOrder())
                .map(epoch -> "; the unrecorded master of epoch " + epoch + " is unavailable")
                .orElse("");
    }

    /// Whether a data node hears a self-elected master that has yet to answer. An election would depose it.
    static boolean isAwaited(ClusterView view, CoordinatorState memory) {
        Duration timeout = view.intent().detectionTimeout();
        return view.record().hasOpenPermit()
                && (memory.outage().hasLasted(timeout, view.now()) ? servesClients(view) : isHeard(view));
    }

    /// Whether a data node hears a self-elected master that the status does not name.
    static boolean isHeard(ClusterView view) {
        return view.observed().nodes().stream()
                .flatMap(node -> view.fresh(node).stream())
                .anyMatch(status -> hearsWinner(view, status));
    }

    /// Whether a majority has the winner's stream, including the recorded master, to which the Service sends clients.
    /// That data node proxies them, or is the winner itself.
    private static boolean servesClients(ClusterView view) {
        SetRecord record = view.record();
        List<String> members = record.config().voters().stream()
                .map(Voter::name)
                .filter(name -> hasStreamOfWinner(view, name))
                .toList();
        return members.size() >= record.config().majority() && members.stream().anyMatch(record::isMaster);
    }

    /// A data node that does not answer the operator has that stream if another one receives it from there.
    private static boolean hasStreamOfWinner(ClusterView view, String name) {
        Optional<String> address =
                view.observed().node(name).flatMap(ObservedNode::address).map(Address::toString);
        return view.fresh(name)
                .map(status -> followsWinner(view, status))
                .orElseGet(() -> view.observed().nodes().stream()
                        .flatMap(node -> view.fresh(node).stream())
                        .anyMatch(status -> followsWinner(view, status)
                                && view.record().mayBeSelfElected(status.historyEpoch())
                                && status.link().upstream().equals(address)));
    }

    private static boolean followsWinner(ClusterView view, NodeStatus status) {
        return hearsWinner(view, status) && status.link().status() == LinkStatus.UP;
    }

    private static boolean hearsWinner(ClusterView view, NodeStatus status) {
        NodeStatus.Timing heard = status.timing();
        return view.record().mayBeSelfElected(heard.heardMasterEpoch())
                && heard.heardMasterMillis() < view.intent().detectionTimeout().toMillis();
    }

    private static FailoverStep adopt(ClusterView view, NodeStatus status, CoordinatorState memory) {
        SetRecord record = view.record();
        Voter winner = view.observed().voterOf(status.nodeId());
        Instant reportedAt = view.observed().disk(winner).orElseThrow().status().at();
        long servingMillis = Math.max(0, status.timing().servingMillis());
        Instant electedAt = reportedAt.minusMillis(servingMillis);
        // The last master that the winner heard is its predecessor, even if there were several elections.
        long totalMillis = Math.max(LastFailover.UNKNOWN, status.timing().heardMasterMillis() - servingMillis);
        Optional<String> from = record.master().map(master -> master.node().name());
        boolean isMeasured = totalMillis >= 0 && status.timing().heardMasterEpoch() >= record.masterEpoch();
        String reason = status.timing().heardMasterEpoch() > record.masterEpoch()
                ? REASON + ", more than once; the times are those of the last election"
                : REASON;

        SetRecord next = record.withMaster(new MasterRecord(winner, status.epoch()), record.rootEpoch())
                .withLastFailover(new LastFailover(
                        from,
                        winner.name(),
                        reason,
                        LastFailover.UNKNOWN,
                        isMeasured ? totalMillis : LastFailover.UNKNOWN,
                        electedAt));
        String words = winner.name() + " is master of epoch " + status.epoch() + ", "
                + (isMeasured ? totalMillis + " ms" : "an unknown time")
                + " after the previous master was last seen alive: " + reason;
        List<Action.Emit> events =
                new ArrayList<>(List.of(Action.emit(Reason.FAILOVER_COMPLETED, words, winner.name())));
        // Only an intact voter can win, and an intact master has all its writes.
        boolean succeedsItself = record.isMaster(winner.name()) && status.epoch() == record.masterEpoch() + 1;
        if (!succeedsItself && view.mayHaveAsyncWrites() && !view.intent().followsSource()) {
            PossibleLoss loss = PossibleLoss.ofLastWrites(winner.name());
            next = loss.recordedIn(next, status.epoch(), electedAt);
            events.addAll(loss.events());
        }
        if (view.intent().wantsPermit() && !view.recordIsBehind() && !view.hasUnrecordedPermit()) {
            next = PermitGrant.withNextBlock(next, view.intent());
        }
        return SetPhase.of(view.with(next), List.of(new Action.SaveRecord(record.version(), next, events)), memory);
    }
}
