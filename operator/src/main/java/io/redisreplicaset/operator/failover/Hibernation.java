package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.RolloutGates;
import io.redisreplicaset.operator.topology.plan.StopCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Shuts down all data nodes for `spec.hibernated`, in an order that loses no write.
///
/// ```
///   a majority can save ─► clear the master's peers ─► stop the master ─► stop the replicas ─► Hibernated
/// ```
///
/// Clearing the master's list of peers stops it from waiting for a successor. It just pauses writes, lets its replicas
/// catch up, and saves. Progress is read from the nodes, so any operator process can resume the shutdown. Waking up is
/// a normal election among the nodes that kept all their writes.
final class Hibernation {
    private Hibernation() {}

    /// Returns the next step of shutting down all data nodes. If a shutdown is not safe yet, returns a normal
    /// reconcile step instead. Must not be called during an election.
    static FailoverStep step(ClusterView view, CoordinatorState memory) {
        Optional<ObservedNode> master = view.record()
                .master()
                .flatMap(known -> view.observed().node(known.node().name()));
        Optional<String> obstacle =
                SelfElectedMaster.adoption(view, memory).isPresent() || SelfElectedMaster.isAwaited(view, memory)
                        ? Optional.of("the data nodes have elected another master")
                        : obstacle(view, master);
        if (obstacle.isPresent()) {
            return new IdleState(view, memory).step().butWaiting("hibernation waits: " + obstacle.get());
        }
        StopCheck check = new StopCheck(view);
        Optional<StopCheck.Objection> objection =
                master.filter(node -> !node.deleting()).map(check::ofAll).orElseGet(check::ofRest);
        if (objection.isPresent()) {
            return new IdleState(view, memory).step().with(objection.get().defer("hibernation"));
        }
        if (view.observed().nodes().isEmpty()) {
            CoordinatorState blank = CoordinatorState.fresh(memory.coordinator(), view.now())
                    .with(OutageMemory.hibernated(view.record()));
            return new FailoverStep(List.of(), blank, Phase.HIBERNATED, "spec.hibernated is true");
        }
        List<Action> actions =
                new ArrayList<>(master.map(node -> stopMaster(view, node)).orElseGet(() -> stopReplicas(view)));
        String doing = master.isPresent()
                ? "the master is saving and shutting down"
                : "the replicas are saving and shutting down";
        actions.add(new Action.WaitUntil(view.now().plus(Deadlines.COMMAND_RETRY), doing));
        return new FailoverStep(actions, memory, Phase.HIBERNATING, doing);
    }

    private static Optional<String> obstacle(ClusterView view, Optional<ObservedNode> master) {
        boolean allVotersReturn = view.record().groups().stream()
                .flatMap(group -> group.voters().stream())
                .allMatch(voter -> view.intent().wants(voter.name()));
        if (!allVotersReturn) {
            return Optional.of("a scale-down is still removing voters");
        }
        if (master.isEmpty() || master.get().deleting()) {
            return Optional.empty();
        }
        if (view.busyNodes().masterIsBusy()) {
            return Optional.of("the master is busy");
        }
        if (view.record().hasOpenPermit()) {
            return Optional.of("self-election must end first");
        }
        if (!view.hasDesiredPod(master.get())
                && view.intent().maintenance().rolloutGates().hold().orElse(null)
                        instanceof RolloutGates.Hold.Undecided) {
            return Optional.of("the changed pod has not had its dry run");
        }
        boolean majorityHoldsAll = view.servingMaster().isPresent()
                && view.record().unfinished().isEmpty()
                && view.holders(view.record().config()) > view.record().config().size() / 2;
        return majorityHoldsAll ? Optional.empty() : Optional.of("it requires a master and a synced majority");
    }

    private static List<Action> stopMaster(ClusterView view, ObservedNode master) {
        if (master.deleting()) {
            return List.of();
        }
        if (!view.servingMaster().orElseThrow().peers().isEmpty()) {
            return view.wasRefusedLately(master, "PEERS")
                    ? List.of()
                    : List.of(new Action.Peers(master.name(), List.of()));
        }
        return List.of(
                end(master),
                Action.emit(Reason.HIBERNATING, "All data nodes save and shut down, " + master.name() + " first"));
    }

    private static List<Action> stopReplicas(ClusterView view) {
        return view.observed().nodes().stream()
                .filter(node -> !node.deleting())
                .map(Hibernation::end)
                .toList();
    }

    private static Action end(ObservedNode node) {
        return new Action.DeleteNode(node.name(), "hibernation");
    }
}
