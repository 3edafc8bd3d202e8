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

    /// How a member may be moved for rebalancing, ordered from least to most movable.
    public enum Mobility {
        /// The pod must not be moved: its volume or affinity ties it to its Kubernetes node, or an earlier
        /// operator release created it.
        NONE,

        /// The pod may be replaced. It keeps its volume, if it has one.
        POD,

        /// Both the pod and its volume may be replaced. Applies to a volume that itself replaced a lost one,
        /// and was provisioned wherever capacity was free.
        POD_AND_VOLUME
    }
}
