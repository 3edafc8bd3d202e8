package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The action needed to turn an existing pod into the desired one.
///
/// ```
/// different revision ────────────────► Replace   (the planner decides when)
/// same revision, different labels ───► Relabel   (immediately, no restart)
/// same revision and labels ──────────► None
/// ```
///
/// Nothing else is compared, so that fields added by the API server or a later release never restart a data node.
public sealed interface PodDifference {
    /// The pod matches the desired state.
    record None() implements PodDifference {}

    /// The labels and annotations to patch. A null value removes the key, as in a JSON merge patch.
    record Relabel(Map<String, @Nullable String> labels, Map<String, @Nullable String> annotations)
            implements PodDifference {}

    /// The pod must be re-created to get the desired revision.
    record Replace(String from, String to) implements PodDifference {}

    /// Compares a data node's desired pod with its actual pod.
    ///
    /// @param wanted the desired pod, built by [NodePods]
    static PodDifference between(Pod wanted, Pod actual) {
        String to = Objects.requireNonNull(labels(wanted).get(Labels.REVISION));
        String from = labels(actual).getOrDefault(Labels.REVISION, "");
        if (!from.equals(to)) {
            return new Replace(from, to);
        }
        Map<String, @Nullable String> labels =
                changes(labels(wanted), labels(actual), UserMetadata.labelKeys(actual.getMetadata()));
        Map<String, @Nullable String> annotations = changes(
                Annotations.of(wanted), Annotations.of(actual), UserMetadata.annotationKeys(actual.getMetadata()));
        return labels.isEmpty() && annotations.isEmpty() ? new None() : new Relabel(labels, annotations);
    }

    private static Map<String, @Nullable String> changes(
            Map<String, String> wanted, Map<String, String> actual, List<String> ours) {
        Map<String, @Nullable String> changes = new TreeMap<>();
        wanted.forEach((key, value) -> {
            if (!value.equals(actual.get(key))) {
                changes.put(key, value);
            }
        });
        for (String key : ours) {
            if (actual.containsKey(key) && !wanted.containsKey(key)) {
                changes.put(key, null);
            }
        }
        return changes;
    }

    private static Map<String, String> labels(Pod pod) {
        Map<String, String> labels = pod.getMetadata().getLabels();
        return labels == null ? Map.of() : labels;
    }
}
