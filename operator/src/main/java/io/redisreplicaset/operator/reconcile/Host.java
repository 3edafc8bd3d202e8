package io.redisreplicaset.operator.reconcile;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The little that the operator keeps of a Kubernetes node. Pure.
///
/// @param taints those that keep pods away and that somebody meant
record Host(String name, Optional<String> zone, boolean isCordoned, List<Taint> taints) {
    static final String ZONE_LABEL = "topology.kubernetes.io/zone";

    /// Kubernetes' own taints mirror conditions, which come and go. Whether a master is dead the nodes know better.
    private static final String CONDITION_PREFIX = "node.kubernetes.io/";

    static Host of(Node node) {
        boolean isCordoned =
                node.getSpec() != null && Boolean.TRUE.equals(node.getSpec().getUnschedulable());
        List<Taint> taints = Stream.ofNullable(node.getSpec())
                .flatMap(spec -> spec.getTaints().stream())
                .filter(taint -> !"PreferNoSchedule".equals(taint.getEffect()))
                .filter(taint -> !taint.getKey().startsWith(CONDITION_PREFIX))
                .toList();
        return new Host(
                node.getMetadata().getName(),
                Optional.ofNullable(node.getMetadata().getLabels().get(ZONE_LABEL)),
                isCordoned,
                taints);
    }

    /// Why a pod would not be put here again. Drains, autoscalers and the handlers of spot reclaims and maintenance
    /// events all begin with a cordon or a taint, so no list of their names is needed.
    Optional<String> whyLeaving(List<Toleration> tolerations) {
        return isCordoned
                ? Optional.of(name + " is cordoned")
                : taints.stream()
                        .filter(taint -> tolerations.stream().noneMatch(toleration -> bears(toleration, taint)))
                        .findFirst()
                        .map(taint -> name + " has the taint " + taint.getKey());
    }

    /// For ever: a toleration with a time only puts the eviction off.
    private static boolean bears(Toleration toleration, Taint taint) {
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
