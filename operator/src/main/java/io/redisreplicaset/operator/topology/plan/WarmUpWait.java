package io.redisreplicaset.operator.topology.plan;

import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.CpuStatus;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.MasterFault;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ObservedNode;
import io.redisreplicaset.operator.topology.model.RolloutGates;
import io.redisreplicaset.operator.topology.model.Voter;
import java.util.Optional;

/// Decides whether a promotion waits for the JIT warm-up of the next master. Only two do, because no client suffers
/// meanwhile: the switchover of a rolling update, and the first election of an empty set. Both waits are bounded.
public final class WarmUpWait {
    private WarmUpWait() {}

    /// Returns why the rolling update does not switch over yet; empty if it need not wait, or has other steps left.
    public static Optional<String> ofUpdate(ClusterView view) {
        boolean isOnlyMasterOutdated = view.wantedNodes().stream()
                .allMatch(node -> view.isUpToDate(node) != view.record().isMaster(node.name()));
        RolloutGates gates = view.intent().maintenance().rolloutGates();
        if (!gates.masterIsApproved() || gates.hold().isPresent()) {
            return Optional.empty();
        }
        // The update may be what fixes a faulty master, as a higher memory limit does.
        if (!isOnlyMasterOutdated
                || SwitchoverTargets.isUrgent(view)
                || MasterFault.of(view).isPresent()) {
            return Optional.empty();
        }
        return SwitchoverTargets.best(view)
                .flatMap(target -> view.observed().disk(target))
                .filter(node -> cpu(view, node).isWarmingUp()
                        && node.seenSince().plus(Deadlines.WARM_UP).isAfter(view.now()))
                .map(node -> "the switchover waits up to " + Deadlines.WARM_UP.toMinutes()
                        + " minutes for the JIT warm-up of " + node.name());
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
