package io.redisreplicaset.operator.reconcile.pod;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.coordinator.RuntimeNode;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodePorts;
import io.redisreplicaset.operator.desired.Ownership;
import io.redisreplicaset.operator.desired.PodFields;
import io.redisreplicaset.operator.topology.model.Address;
import java.util.Map;
import java.util.Optional;

/// Converts a pod to the description of a data node that the failover logic uses. Pure.
public final class PodNodes {
    private static final String READY = "Ready";

    private PodNodes() {}

    /// Whether the pod belongs to this set, by name and controller UID. Excludes leftovers of a deleted set with the
    /// same name.
    static boolean isNodeOf(String setName, String setUid, Pod pod) {
        return Names.ordinal(setName, pod.getMetadata().getName()).isPresent()
                && Ownership.controllers(pod).anyMatch(owner -> setUid.equals(owner.getUid()));
    }

    /// Converts a pod to the description of a data node that the failover logic uses.
    ///
    /// A failing sidecar is handled as follows:
    ///
    /// - An up-to-date replica counts as unready, which halts the rolling update that broke the sidecar.
    /// - The master still counts as ready, so that it does not look down.
    /// - An outdated pod still counts as ready, so that the update with the fix can proceed.
    ///
    /// @param revision the desired pod revision
    public static RuntimeNode node(Pod pod, String revision) {
        boolean requiresSidecars = label(pod, Labels.REVISION).equals(Optional.of(revision))
                && !label(pod, Labels.ROLE).equals(Optional.of(NodeRole.MASTER.word()));
        return new RuntimeNode(
                pod.getMetadata().getName(),
                address(pod),
                pod.getMetadata().getDeletionTimestamp() != null,
                isReady(pod) || (!requiresSidecars && lacksOnlySidecars(pod)),
                incarnation(pod),
                label(pod, Labels.REVISION).orElse(""),
                label(pod, Labels.ROLE).flatMap(NodeRole::of),
                PodFailureReason.of(pod));
    }

    /// Whether the pod is in a terminal phase despite its restart policy, as after an eviction or node shutdown.
    static boolean hasEnded(Pod pod) {
        String phase = phase(pod);
        return phase.equals("Failed") || phase.equals("Succeeded");
    }

    public static Optional<Address> address(Pod pod) {
        PodStatus status = pod.getStatus();
        // A terminated pod's IP may already belong to another pod.
        return status == null || status.getPodIP() == null || status.getPodIP().isEmpty() || hasEnded(pod)
                ? Optional.empty()
                : Optional.of(new Address(status.getPodIP(), NodePorts.REDIS));
    }

    /// The Ready condition covers both the readiness probe and the Kubernetes node: the node controller clears it on
    /// all pods of an unreachable node.
    private static boolean isReady(Pod pod) {
        return !hasEnded(pod) && PodFields.condition(pod, READY, "True").isPresent();
    }

    /// Whether the pod is unready only because of a sidecar. Checking for the reason ContainersNotReady rules out a
    /// failed Kubernetes node, because only the kubelet sets that reason.
    private static boolean lacksOnlySidecars(Pod pod) {
        return !hasEnded(pod)
                && container(pod)
                        .filter(node -> Boolean.TRUE.equals(node.getReady()))
                        .isPresent()
                && pod.getStatus().getConditions().stream()
                        .anyMatch(condition -> READY.equals(condition.getType())
                                && "ContainersNotReady".equals(condition.getReason()));
    }

    /// Returns an ID that changes whenever the pod is re-created or its data node container restarts.
    private static String incarnation(Pod pod) {
        String container = container(pod)
                .map(status -> status.getContainerID() == null ? "" : status.getContainerID())
                .orElse("");
        return pod.getMetadata().getUid() + "/" + container;
    }

    private static Optional<ContainerStatus> container(Pod pod) {
        return Optional.ofNullable(pod.getStatus()).flatMap(PodFailureReason::node);
    }

    public static boolean isPending(Pod pod) {
        return !pod.isMarkedForDeletion() && phase(pod).equals("Pending");
    }

    private static String phase(Pod pod) {
        PodStatus status = pod.getStatus();
        return status == null || status.getPhase() == null ? "" : status.getPhase();
    }

    private static Optional<String> label(Pod pod, String name) {
        Map<String, String> labels = pod.getMetadata().getLabels();
        return labels == null ? Optional.empty() : Optional.ofNullable(labels.get(name));
    }
}
