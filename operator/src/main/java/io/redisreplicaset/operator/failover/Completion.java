package io.redisreplicaset.operator.failover;

import io.redisreplicaset.operator.api.FailoverKind;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Attempt;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.MasterRecord;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.SetRecord;
import io.redisreplicaset.operator.topology.model.Voter;
import io.redisreplicaset.operator.topology.plan.TopologyPlanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finishes an election after the winner has become master. In parallel, it points the replicas and the clients to the
/// new master, and updates the status. Any operator process may do this for any election.
///
/// The topology planner later repairs anything that was missed. Pod labels that do not affect routing are also left to
/// the planner, so that they do not delay writes that wait for a replica.
final class Completion {
    private final ClusterView view;
    private final Attempt attempt;
    private final Voter target;
    private final CoordinatorState memory;

    Completion(ClusterView view, Attempt attempt, CoordinatorState memory) {
        this.view = view;
        this.memory = memory;
        this.attempt = attempt;
        this.target = attempt.target().orElseThrow();
    }

    FailoverStep step() {
        MasterRecord master = new MasterRecord(target, attempt.epoch());
        SetRecord next = view.record()
                .withMaster(master, view.record().rootEpoch())
                .withDurability(view.observed().statusOf(target).flatMap(NodeStatus::durability));
        ObservedNode node = view.observed().node(target.name()).orElseThrow();
        List<Action> actions = new ArrayList<>(TopologyPlanner.routeTo(view.with(next), target.name()));
        actions.addAll(TopologyPlanner.follows(view.with(next), node));
        if (view.observed().endpoint().isEmpty()) {
            actions.addAll(labels(node));
        }
        actions.add(new FailoverReport(view, attempt, memory).save(next));
        // Not `Running` yet: the master takes writes only once its replicas have followed it.
        Phase phase = attempt.kind() == FailoverKind.FAILOVER ? Phase.DEGRADED : OpenAttempt.phase(view, attempt);
        return new FailoverStep(actions, memory, phase, target.name() + " is master of epoch " + attempt.epoch());
    }

    private List<Action> labels(ObservedNode node) {
        List<Action> actions = new ArrayList<>();
        // Remove the master label from other nodes before labelling the new master, because it sends writes to the
        // wrong node. This order matters if actions run one by one.
        view.observed().nodes().stream()
                .filter(other -> !other.name().equals(target.name()))
                .filter(other -> other.label().equals(Optional.of(NodeRole.MASTER)))
                .forEach(other -> actions.add(new Action.Label(other.name(), NodeRole.FENCED)));
        if (!node.label().equals(Optional.of(NodeRole.MASTER))) {
            actions.add(new Action.Label(target.name(), NodeRole.MASTER));
        }
        return actions;
    }
}
