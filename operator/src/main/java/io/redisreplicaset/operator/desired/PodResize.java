package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/// Decides whether a running pod can be resized in place, or must be replaced.
///
/// A memory limit is never lowered in place, because the process may already use more. It is raised by at most 25%,
/// because a running JVM cannot raise its heap and buffer limits ([NodeMemory]) to match.
public sealed interface PodResize {
    /// The pod annotation with a hash of all pod settings except resources. It shows whether only the resources
    /// have changed. A pod without it is never resized in place.
    String BASE_REVISION = RedisReplicaSet.GROUP + "/base-revision";

    /// How long the kubelet may defer or fail a resize before the pod is replaced instead.
    Duration RESIZE_TIMEOUT = Duration.ofMinutes(1);

    /// No resize: the resources already match, or the pod will be replaced anyway.
    record None() implements PodResize {}

    /// Resize the pod in place, which brings it to the desired revision.
    ///
    /// @param keepsDefaults whether the pod has [LimitRangeDefaults] besides `resources`
    record InPlace(ResourceRequirements resources, String revision, boolean keepsDefaults) implements PodResize {}

    /// The pod must be re-created to get the desired resources.
    record Impossible(String why) implements PodResize {}

    /// Decides whether the running pod `actual` can get its new resources without a restart.
    ///
    /// @param wanted the desired pod, built by [NodePods]
    static PodResize between(Pod wanted, Pod actual, Instant now) {
        String base = wanted.getMetadata().getAnnotations().get(BASE_REVISION);
        if (base == null || !base.equals(actual.getMetadata().getAnnotations().get(BASE_REVISION))) {
            return new None();
        }
        ResourceRequirements to = resources(wanted);
        ResourceRequirements all = DefaultStorageRequest.removeFrom(resources(actual), actual);
        boolean keepsDefaults = !haveSameNames(to, all);
        ResourceRequirements from = keepsDefaults ? LimitRangeDefaults.removeFrom(all, actual) : all;
        Optional<String> failure = failure(actual, now).filter(_ -> to.equals(from));
        if (failure.isPresent()) {
            return new Impossible(failure.get());
        }
        if (PodDifference.between(wanted, actual) instanceof PodDifference.Replace(String _, String revision)) {
            return obstacle(from, to, actual)
                    .<PodResize>map(Impossible::new)
                    .orElse(new InPlace(to, revision, keepsDefaults));
        }
        return new None();
    }

    private static boolean haveSameNames(ResourceRequirements one, ResourceRequirements other) {
        return one.getLimits().keySet().equals(other.getLimits().keySet())
                && one.getRequests().keySet().equals(other.getRequests().keySet());
    }

    private static Optional<String> obstacle(ResourceRequirements from, ResourceRequirements to, Pod actual) {
        if (PodFields.condition(actual, "Ready", "True").isEmpty()) {
            return Optional.of("the pod is not ready");
        }
        if (!haveSameNames(from, to)) {
            return Optional.of("a request or a limit is added or removed");
        }
        Quantity limit = to.getLimits().get("memory");
        if (limit == null) {
            return Optional.empty();
        }
        if (limit.compareTo(from.getLimits().getOrDefault("memory", limit)) < 0) {
            return Optional.of("the memory limit shrinks");
        }
        boolean fits = PodFields.nodeContainer(actual).orElseThrow().getEnv().stream()
                .filter(variable -> variable.getName().equals(NodeContainer.JAVA_OPTIONS_VARIABLE))
                .anyMatch(variable -> NodeMemory.of(limit).isWithinAQuarterOf(variable.getValue()));
        return fits
                ? Optional.empty()
                : Optional.of("the memory limit is more than 25 % above the one that the pod started with");
    }

    private static Optional<String> failure(Pod pod, Instant now) {
        return PodFields.conditions(pod, "True")
                .filter(condition -> condition.getType().startsWith("PodResize"))
                .filter(condition -> "Infeasible".equals(condition.getReason()) || hasLasted(condition, now))
                .map(condition ->
                        "the kubelet reports: " + Objects.toString(condition.getMessage(), condition.getType()))
                .findFirst();
    }

    private static boolean hasLasted(PodCondition condition, Instant now) {
        String since = condition.getLastTransitionTime();
        return since != null && Instant.parse(since).plus(RESIZE_TIMEOUT).isBefore(now);
    }

    /// Returns the resources as the API server stores them: a missing request defaults to the limit.
    private static ResourceRequirements resources(Pod pod) {
        ResourceRequirements written =
                PodFields.nodeContainer(pod).orElseThrow().getResources();
        return new ResourceRequirementsBuilder()
                .addToLimits(written.getLimits())
                .addToRequests(written.getLimits())
                .addToRequests(written.getRequests())
                .build();
    }
}
