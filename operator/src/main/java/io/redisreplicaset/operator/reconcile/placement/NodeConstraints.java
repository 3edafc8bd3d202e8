package io.redisreplicaset.operator.reconcile.placement;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.redisreplicaset.operator.reconcile.informer.KubernetesNode;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Evaluates a pod's `nodeSelector`, required node affinity and tolerations against a Kubernetes node. Free resources
/// and inter-pod affinity are left to the scheduler. Pure.
final class NodeConstraints {
    private NodeConstraints() {}

    static boolean admit(PodSpec pod, KubernetesNode host) {
        return host.whyLeaving(pod.getTolerations()).isEmpty()
                && host.labels().entrySet().containsAll(pod.getNodeSelector().entrySet())
                && Optional.ofNullable(pod.getAffinity())
                        .map(Affinity::getNodeAffinity)
                        .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
                        .map(required ->
                                required.getNodeSelectorTerms().stream().anyMatch(term -> matches(term, host)))
                        .orElse(true);
    }

    /// Whether a Kubernetes node satisfies a node selector term. `matchFields` supports only `metadata.name`.
    private static boolean matches(NodeSelectorTerm term, KubernetesNode host) {
        boolean isEmpty =
                term.getMatchExpressions().isEmpty() && term.getMatchFields().isEmpty();
        return !isEmpty
                && term.getMatchExpressions().stream()
                        .allMatch(each -> holds(each, host.labels().get(each.getKey())))
                && term.getMatchFields().stream().allMatch(each -> holds(each, host.name()));
    }

    private static boolean holds(NodeSelectorRequirement requirement, @Nullable String value) {
        List<String> values = requirement.getValues();
        return switch (Objects.toString(requirement.getOperator(), "")) {
            case "In" -> value != null && values.contains(value);
            case "NotIn" -> value == null || !values.contains(value);
            case "Exists" -> value != null;
            case "DoesNotExist" -> value == null;
            case "Gt" -> compare(value, values) > 0;
            case "Lt" -> compare(value, values) < 0;
            default -> false;
        };
    }

    /// Compares the operands of Gt and Lt. Returns 0 (no match) unless each is a single integer.
    private static int compare(@Nullable String value, List<String> values) {
        try {
            return value == null || values.size() != 1
                    ? 0
                    : Long.compare(Long.parseLong(value), Long.parseLong(values.getFirst()));
        } catch (NumberFormatException notAnInteger) {
            return 0;
        }
    }
}
