package io.redisreplicaset.operator.reconcile.informer;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import io.redisreplicaset.operator.desired.PodSpread;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The fields of a Kubernetes node that the operator caches. Pure.
///
/// @param isLost whether its Ready condition is False or Unknown
/// @param readySince empty unless its Ready condition is True
/// @param taints its NoSchedule and NoExecute taints, except those that Kubernetes derives from conditions
public record KubernetesNode(
        String name,
        Map<String, String> labels,
        boolean isLost,
        Optional<Instant> readySince,
        boolean isCordoned,
        List<Taint> taints) {
    public static final String ZONE_LABEL = PodSpread.ZONE;

    /// Taints with this prefix do not count as a sign that a Kubernetes node is being drained. They mirror
    /// transient node conditions, and the data nodes' own heartbeats detect a dead master better.
    private static final String CONDITION_PREFIX = "node.kubernetes.io/";

    public static KubernetesNode of(Node node) {
        boolean isCordoned =
                node.getSpec() != null && Boolean.TRUE.equals(node.getSpec().getUnschedulable());
        List<Taint> taints = Stream.ofNullable(node.getSpec())
                .flatMap(spec -> spec.getTaints().stream())
                .filter(taint -> !"PreferNoSchedule".equals(taint.getEffect()))
                .filter(taint -> !taint.getKey().startsWith(CONDITION_PREFIX))
                .toList();
        Optional<NodeCondition> ready = Stream.ofNullable(node.getStatus())
                .flatMap(status -> status.getConditions().stream())
                .filter(condition -> "Ready".equals(condition.getType()))
                .findFirst();
        Optional<Instant> readySince = ready.filter(condition -> "True".equals(condition.getStatus()))
                .map(condition -> Optional.ofNullable(condition.getLastTransitionTime())
                        .map(Instant::parse)
                        .orElse(Instant.EPOCH));
        return new KubernetesNode(
                node.getMetadata().getName(),
                Map.copyOf(node.getMetadata().getLabels()),
                ready.isPresent() && readySince.isEmpty(),
                readySince,
                isCordoned,
                taints);
    }

    public Optional<String> zone() {
        return Optional.ofNullable(labels.get(ZONE_LABEL));
    }

    /// Returns a message if this node is cordoned, or has a taint that the pod does not tolerate. Any such taint
    /// counts, so drains, autoscalers, spot reclaims and maintenance are detected without a list of known taints.
    public Optional<String> whyLeaving(List<Toleration> tolerations) {
        return isCordoned
                ? Optional.of(name + " is cordoned")
                : taints.stream()
                        .filter(taint -> tolerations.stream().noneMatch(toleration -> tolerates(toleration, taint)))
                        .findFirst()
                        .map(taint -> name + " has the taint " + taint.getKey());
    }

    /// Whether the taint is tolerated indefinitely. A toleration with `tolerationSeconds` only delays eviction.
    private static boolean tolerates(Toleration toleration, Taint taint) {
        String key = Objects.toString(toleration.getKey(), "");
        String effect = Objects.toString(toleration.getEffect(), "");
        boolean hasValue = "Exists".equals(toleration.getOperator())
                || Objects.toString(toleration.getValue(), "").equals(Objects.toString(taint.getValue(), ""));
        return toleration.getTolerationSeconds() == null
                && hasValue
                && (key.isEmpty() || key.equals(taint.getKey()))
                && (effect.isEmpty() || effect.equals(taint.getEffect()));
    }
}
