package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.redisreplicaset.operator.api.PodOverrides;
import java.util.List;
import java.util.Objects;

/// What `spec.podTemplate` makes of a pod. It only adds: the spec was checked for what the operator owns.
final class PodAdditions {
    private PodAdditions() {}

    /// @param pod has the node's container and no other. That one stays the first, which `kubectl logs` shows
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

    /// So that what a container leaves unsaid about its rights does not cost the pod the `restricted` standard.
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
