package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.Reachability;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.plan.SwitchoverTargets;
import java.util.stream.Stream;

/// Delays an `Async` election for a master that may have saved its last writes and is about to return.
///
/// When all pods stop together, the master has no successor and takes writes after its replicas have stopped. They
/// usually start first too, and electing one of them would discard those writes. A master that fails while a replica
/// stays in service is not waited for.
final class StoppedMaster {
    private StoppedMaster() {}

    /// Returns `result`, unless waiting may avoid its loss.
    static ElectionResult awaitedIn(ElectionResult result, ClusterView view, CoordinatorState memory) {
        boolean waits = result instanceof ElectionResult.Won won
                && view.intent().persistent()
                && !DataLossElection.isApproved(view)
                && memory.outage()
                        .dueLoss(view)
                        .filter(countdown -> countdown.approves(LossPolicy.forecast(view)))
                        .isEmpty()
                && won.absentWriters().stream()
                        .filter(writer -> mayReturn(writer, view, memory))
                        .anyMatch(writer -> memory.outage().stoppedWithoutSuccessor(view.record())
                                || !anyNodeOutlived(writer, view));
        return waits
                ? new ElectionResult.Delayed(
                        "the last master may have saved writes that the others lack, so the election waits up to "
                                + Deadlines.STOPPED_MASTER.toMinutes() + " minutes for it")
                : result;
    }

    /// Whether no replica can take over from the serving master. During an election the replicas are fenced,
    /// so only their deletion shows it.
    static boolean lacksSuccessor(ClusterView view) {
        return view.record().attempt().isEmpty() ? SwitchoverTargets.all(view).isEmpty() : allAreStopping(view);
    }

    /// Whether no replica stays in service. One that restarts quickly can still see the master stop, and would then
    /// seem to have outlived it.
    static boolean allAreStopping(ClusterView view) {
        return view.observed().nodes().stream().allMatch(ObservedNode::deleting);
    }

    private static boolean anyNodeOutlived(Voter writer, ClusterView view) {
        SetRecord record = view.record();
        long epoch = record.hasOpenPermit() ? record.masterEpoch() : record.targetedEpoch();
        return view.observed().nodes().stream()
                .filter(node -> !node.deleting())
                .flatMap(node -> view.fresh(node).stream())
                .anyMatch(status -> !status.shuttingDown() && ranBeside(writer, epoch, status));
    }

    /// A master that fails just after its promotion has answered heartbeats only in its previous role. One that
    /// still answers with the promise of its `epoch` has restarted, which says nothing of the time before.
    private static boolean ranBeside(Voter writer, long epoch, NodeStatus status) {
        return status.timing().heardMasterEpoch() > 0
                || status.peer(writer.name())
                        .filter(peer -> peer.heardMillis() >= 0 && (!peer.connected() || peer.promisedEpoch() < epoch))
                        .isPresent();
    }

    /// A voter that is known only by its disk may return as any data node that has not answered.
    private static boolean mayReturn(Voter writer, ClusterView view, CoordinatorState memory) {
        // The wait begins when the others are back, however long all were stopped.
        boolean isInTime = memory.outage()
                .halfAnswerSince()
                .orElse(view.now())
                .plus(Deadlines.STOPPED_MASTER)
                .isAfter(view.now());
        Stream<String> names = writer.isNamed()
                ? Stream.of(writer.name())
                : view.intent().names().stream().filter(name -> view.fresh(name).isEmpty());
        return names.anyMatch(name -> isInTime || new Reachability(view).isLoading(name));
    }
}
