package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.redisreplicaset.operator.api.PodOverrides;
import java.util.List;
import java.util.Objects;

/// Applies `spec.podTemplate` to a pod. It only adds fields; validation has ruled out conflicts with the operator's.
final class PodAdditions {
    private PodAdditions() {}

    /// Adds the user's `spec.podTemplate` to a pod.
    ///
    /// @param pod must contain only the data node's container, which stays first so that `kubectl logs` defaults to
    ///     it
    static void add(PodSpecBuilder pod, PodOverrides template) {
        pod.withPriorityClassName(template.priorityClassName())
                .withRuntimeClassName(template.runtimeClassName())
                .withSchedulerName(template.schedulerName())
                .editFirstContainer()
                .addAllToEnv(template.env())
                .addAllToVolumeMounts(template.volumeMounts())
                .endContainer()
                .addAllToContainers(restricted(template.containers()))
                .addAllToInitContainers(restricted(template.initContainers()))
                .addAllToVolumes(template.volumes());
        template.imagePullSecrets().forEach(pod::addNewImagePullSecret);
    }

    /// Fills in each container's securityContext, so that the pod still meets the `restricted` Pod Security Standard.
    private static List<Container> restricted(List<Container> containers) {
        return containers.stream().map(PodAdditions::restricted).toList();
    }

    private static Container restricted(Container container) {
        SecurityContext own = Objects.requireNonNullElseGet(container.getSecurityContext(), NodeContainer::security);
        return container
                .edit()
                .withNewSecurityContextLike(own)
                .withAllowPrivilegeEscalation(false)
                .editOrNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .endSecurityContext()
                .build();
    }
}
