package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The requests and limits that a LimitRange gave to a data node's container.
public final class LimitRangeDefaults {
    /// Written by the API server, as in `LimitRanger plugin set: cpu, memory request for container a; cpu limit for
    /// container a`.
    public static final String ANNOTATION = "kubernetes.io/limit-ranger";

    private static final Pattern ENTRY =
            Pattern.compile("[:;] ([^:;]+) (request|limit) for container " + NodeContainer.NAME + "(?=;|$)");

    private LimitRangeDefaults() {}

    /// Returns the pod's resources without those defaults.
    static ResourceRequirements removeFrom(ResourceRequirements resources, Pod pod) {
        ResourceRequirementsBuilder own = resources.edit();
        Matcher entry = ENTRY.matcher(pod.getMetadata().getAnnotations().getOrDefault(ANNOTATION, ""));
        while (entry.find()) {
            List.of(entry.group(1).split(", ", -1))
                    .forEach(entry.group(2).equals("limit") ? own::removeFromLimits : own::removeFromRequests);
        }
        return own.build();
    }
}
