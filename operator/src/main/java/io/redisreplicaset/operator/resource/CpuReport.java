package io.redisreplicaset.operator.resource;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.StatusBuilder;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.CpuStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Builds the condition `CpuLimitFits` from the data nodes' reports. Pure.
///
/// Like full memory, throttling does not affect `Ready` or `Stalled`, because the set still matches its spec.
final class CpuReport {
    private record Limited(String name, NodeRole role, CpuStatus cpu) {}

    private CpuReport() {}

    /// Sets the condition, or removes it if no data node has a CPU limit. It keeps its last value while no master is
    /// serving.
    static StatusBuilder describe(StatusBuilder status, ClusterView view, long generation) {
        if (view.servingMaster().isEmpty()) {
            return status;
        }
        List<Limited> limited = view.wantedNodes().stream()
                .flatMap(node ->
                        view.fresh(node).map(fresh -> new Limited(node.name(), fresh.role(), fresh.cpu())).stream())
                .filter(node -> node.cpu().hasLimit())
                .toList();
        if (limited.isEmpty()) {
            return status.withoutCondition(ConditionType.CPU_LIMIT_FITS);
        }
        Optional<String> problem = limited.stream()
                .filter(node -> node.cpu().isLimitTooLow())
                .min(Comparator.comparing(node -> node.role() != NodeRole.MASTER))
                .map(CpuReport::problem);
        return status.condition(SetCondition.of(
                ConditionType.CPU_LIMIT_FITS,
                problem.isEmpty(),
                problem.isEmpty() ? "NotThrottled" : Reason.CPU_THROTTLED.word(),
                problem.orElse("No data node is throttled often"),
                view.now(),
                generation));
    }

    /// The message does not name the master's pod, so that it does not change with every failover.
    private static String problem(Limited node) {
        CpuStatus cpu = node.cpu();
        String subject = node.role() == NodeRole.MASTER ? "the master" : "the replica " + node.name();
        return "The CPU limit of " + cpu.limitMillicores() + "m throttles " + subject
                + ", which delays requests by tens of milliseconds. Raise spec.resources.limits.cpu, for example to "
                + 2 * cpu.limitMillicores() + "m, or remove it";
    }
}
