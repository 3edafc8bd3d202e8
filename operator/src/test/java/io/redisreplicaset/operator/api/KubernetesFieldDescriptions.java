package io.redisreplicaset.operator.api;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The `kubectl explain` descriptions for fields of embedded Kubernetes types, whose Java classes have none.
final class KubernetesFieldDescriptions {
    private static final Map<String, String> DESCRIPTIONS = Map.ofEntries(
            Map.entry("nodeAffinity", "Selects Kubernetes nodes by their labels."),
            Map.entry("podAffinity", "Pods that a data node should run near."),
            Map.entry("podAntiAffinity", "Pods that a data node should run apart from."),
            Map.entry(
                    "preferredDuringSchedulingIgnoredDuringExecution",
                    "Preferences: the scheduler adds up their weights."),
            Map.entry("requiredDuringSchedulingIgnoredDuringExecution", "Requirements that the scheduler must meet."),
            Map.entry("weight", "Weight of the preference, 1 to 100."),
            Map.entry("preference", "The preferred Kubernetes nodes."),
            Map.entry("podAffinityTerm", "The pods that the term selects."),
            Map.entry("nodeSelectorTerms", "Terms of which one must hold."),
            Map.entry("matchExpressions", "Conditions on labels; all must hold."),
            Map.entry("matchFields", "Conditions on fields of the node; all must hold."),
            Map.entry("matchLabels", "Labels and their values; all must hold."),
            Map.entry("matchLabelKeys", "Labels whose values must be those of the new pod."),
            Map.entry("mismatchLabelKeys", "Labels whose values must not be those of the new pod."),
            Map.entry("labelSelector", "Selects the pods by their labels."),
            Map.entry("namespaceSelector", "Selects the pods' namespaces by their labels."),
            Map.entry("namespaces", "Names of the pods' namespaces. Default: that of the set."),
            Map.entry("topologyKey", "Node label that defines a topology domain, such as kubernetes.io/hostname."),
            Map.entry("maxSkew", "Maximum difference in pods between two topology domains."),
            Map.entry("minDomains", "Minimum number of topology domains."),
            Map.entry("whenUnsatisfiable", "DoNotSchedule, or ScheduleAnyway."),
            Map.entry("nodeAffinityPolicy", "Honor or Ignore: whether only nodes that match the pod count."),
            Map.entry("nodeTaintsPolicy", "Honor or Ignore: whether only nodes whose taints are tolerated count."),
            Map.entry("key", "Name of a label or of a taint."),
            Map.entry(
                    "operator", "How the key is compared with the values, such as In, NotIn, Exists or DoesNotExist."),
            Map.entry("values", "The values to compare with."),
            Map.entry("value", "The taint value to tolerate."),
            Map.entry("effect", "The taint effect to tolerate. Default: all."),
            Map.entry("tolerationSeconds", "How long a NoExecute taint is tolerated. Default: forever."));

    private KubernetesFieldDescriptions() {}

    static @Nullable String of(String field) {
        return DESCRIPTIONS.get(field);
    }
}
