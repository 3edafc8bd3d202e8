package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.CpuStatus;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.MasterFault;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.Voter;
import java.util.Optional;

/// Decides whether a promotion waits for the JIT warm-up of the next master. Only two do, because no client suffers
/// meanwhile: the switchover of a rolling update, and the first election of an empty set. Both waits are bounded.
public final class WarmUpWait {
    private WarmUpWait() {}

    /// Returns why a rolling update that has only the master left does not switch over yet; empty if it need not wait.
    /// The text names no replica, because the choice among equal replicas changes once one of them is warm.
    static Optional<String> ofUpdate(ClusterView view) {
        // The update may be what fixes a faulty master, as a higher memory limit does.
        if (SwitchoverTargets.isUrgent(view) || MasterFault.of(view).isPresent()) {
            return Optional.empty();
        }
        return SwitchoverTargets.best(view)
                .flatMap(target -> view.observed().disk(target))
                .filter(node -> cpu(view, node).isWarmingUp()
                        && node.seenSince().plus(Deadlines.WARM_UP).isAfter(view.now()))
                .map(_ -> "the switchover waits up to " + Deadlines.WARM_UP.toMinutes()
                        + " minutes for a replica to finish its JIT warm-up");
    }

    /// Returns why an empty set does not elect its first master yet; empty if it need not wait. Without a CPU limit, a
    /// cold master catches up within a second.
    public static Optional<String> ofFirstMaster(ClusterView view, Voter winner) {
        if (view.record().isInitialized()
                || view.fresh(winner).filter(NodeStatus::hasHistory).isPresent()) {
            return Optional.empty();
        }
        return view.observed()
                .disk(winner)
                .filter(node -> cpu(view, node).hasLimit()
                        && cpu(view, node).warmUp() == CpuStatus.WarmUp.PRIMING
                        && node.seenSince().plus(Deadlines.FIRST_WARM_UP).isAfter(view.now()))
                .map(node -> "bootstrap waits for the JIT warm-up of " + node.name());
    }

    private static CpuStatus cpu(ClusterView view, ObservedNode node) {
        return view.fresh(node).map(NodeStatus::cpu).orElse(CpuStatus.NONE);
    }
}
