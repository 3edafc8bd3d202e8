package io.redisreplicaset.operator.placement;

import java.util.Optional;

/// Where one data node runs.
///
/// @param podUid distinguishes the successive pods of one name
/// @param kubernetesNode the Kubernetes node; empty while the pod is not scheduled
/// @param pvc empty in a set without volumes
/// @param lostKubernetesNode the Kubernetes node, not ready or deleted, that the pod or its volume is tied to
public record Member(
        String name,
        String podUid,
        Optional<String> kubernetesNode,
        Optional<String> zone,
        Optional<String> pvc,
        Optional<String> lostKubernetesNode,
        Mobility mobility) {

    /// What the operator may replace to move a data node to another Kubernetes node. Ordered from least to most
    /// movable.
    public enum Mobility {
        /// The pod must not be moved: its volume or affinity ties it to its Kubernetes node, or an earlier
        /// operator release created it.
        NONE,

        /// The pod may be deleted and re-created to move it. It keeps its volume, if it has one.
        POD,

        /// Both the pod and its volume may be replaced to move the data node. This applies only to a volume
        /// that was created after a Kubernetes node failed, and so ended up wherever there was room.
        POD_AND_VOLUME
    }
}
