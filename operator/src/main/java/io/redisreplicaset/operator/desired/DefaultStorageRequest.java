package io.redisreplicaset.operator.desired;

import static io.redisreplicaset.operator.desired.EphemeralStorage.RESOURCE;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import java.util.Optional;
import java.util.stream.Stream;

/// The `ephemeral-storage` request of a set that is created without volumes. It is kept in `status.defaultResources`,
/// and is no part of the pod revision.
public final class DefaultStorageRequest {
    /// Marks a pod whose request does not come from the spec.
    private static final String ANNOTATION = RedisReplicaSet.GROUP + "/default-storage-request";

    private static final long BACKLOG_AND_LOGS_MIB = 1024;

    /// GKE Autopilot refuses a larger request, and limits a pod without one to 1Gi.
    private static final long MAX_MIB = 10 * 1024;

    private DefaultStorageRequest() {}

    /// Returns no request if the spec or a LimitRange sizes the storage. Such pods need their share of a ResourceQuota,
    /// which a larger request of an earlier pod could use up.
    ///
    /// @param admitted `pod` as returned by admission control
    public static Optional<Quantity> choose(RedisReplicaSetSpec spec, Pod pod, Pod admitted) {
        String limitRangeDefaults =
                admitted.getMetadata().getAnnotations().getOrDefault(LimitRangeDefaults.ANNOTATION, "");
        if (!appliesTo(spec, pod) || limitRangeDefaults.contains(RESOURCE)) {
            return Optional.empty();
        }
        long dataBytes = GracePeriod.dataBytes(spec).orElse(DefaultResources.MAXMEMORY_MIB << 20);
        long filesMib = EphemeralStorage.neededBytes(spec, Math.min(dataBytes, MAX_MIB << 20)) >> 20;
        return Optional.of(new Quantity(Math.min(MAX_MIB, filesMib + BACKLOG_AND_LOGS_MIB) + "Mi"));
    }

    private static boolean appliesTo(RedisReplicaSetSpec spec, Pod pod) {
        return !spec.persistence().enabled()
                && Stream.concat(pod.getSpec().getContainers().stream(), pod.getSpec().getInitContainers().stream())
                        .flatMap(container -> Stream.ofNullable(container.getResources()))
                        .noneMatch(own -> own.getRequests().containsKey(RESOURCE)
                                || own.getLimits().containsKey(RESOURCE));
    }

    /// Returns the pod with the request; empty if it gets none.
    public static Optional<Pod> addTo(Pod pod, RedisReplicaSetSpec spec, RedisReplicaSetStatus status) {
        return Optional.ofNullable(status.defaultResources())
                .map(defaults -> defaults.requests().get(RESOURCE))
                .filter(_ -> appliesTo(spec, pod))
                .map(size -> pod.edit()
                        .editMetadata()
                        .addToAnnotations(ANNOTATION, size.toString())
                        .endMetadata()
                        .editSpec()
                        .editFirstContainer()
                        .editOrNewResources()
                        .addToRequests(RESOURCE, size)
                        .endResources()
                        .endContainer()
                        .endSpec()
                        .build());
    }

    /// Returns the pod's resources without the request, and without a limit that admission derived from it.
    static ResourceRequirements removeFrom(ResourceRequirements resources, Pod pod) {
        return isOn(pod)
                ? resources
                        .edit()
                        .removeFromRequests(RESOURCE)
                        .removeFromLimits(RESOURCE)
                        .build()
                : resources;
    }

    /// Whether the pod is unschedulable, and the request rules out at least one Kubernetes node.
    public static boolean preventsScheduling(Pod pod) {
        return isOn(pod) && PodFields.schedulerMessageContains(pod, "Insufficient " + RESOURCE);
    }

    private static boolean isOn(Pod pod) {
        return pod.getMetadata().getAnnotations().containsKey(ANNOTATION);
    }
}
