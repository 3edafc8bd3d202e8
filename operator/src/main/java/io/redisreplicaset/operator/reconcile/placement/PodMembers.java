package io.redisreplicaset.operator.reconcile.placement;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.NodeVolumes;
import io.redisreplicaset.operator.desired.PodFields;
import io.redisreplicaset.operator.placement.Member;
import io.redisreplicaset.operator.reconcile.informer.KubernetesNode;
import io.redisreplicaset.operator.reconcile.volume.MemberPvcs;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Determines where a data node runs, from its pod, its PVC and its Kubernetes node. Pure.
public final class PodMembers {
    /// The annotation that allows the operator to move a pod to another Kubernetes node. Set only at creation, so
    /// that an operator upgrade moves no existing pod.
    private static final String MOVABLE = RedisReplicaSet.GROUP + "/movable";

    /// The PVC annotation in which the scheduler records the Kubernetes node that it chose. Set only for a
    /// `WaitForFirstConsumer` StorageClass.
    private static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";

    /// Scheduler messages for a volume topology conflict, before and since Kubernetes 1.33.
    private static final List<String> VOLUME_CONFLICTS =
            List.of("volume node affinity conflict", "PersistentVolume's node affinity", "no available volume zone");

    private static final String CORDONED = "were unschedulable";

    private PodMembers() {}

    public static Pod movable(Pod pod) {
        return pod.edit()
                .editMetadata()
                .addToAnnotations(MOVABLE, "true")
                .endMetadata()
                .build();
    }

    /// Describes where the pod runs, and whether it may be moved.
    ///
    /// @param hosts looks up a Kubernetes node by name; returns empty if it does not exist or the operator may not
    ///     read it
    static Member of(Pod pod, Optional<PersistentVolumeClaim> pvc, Function<String, Optional<KubernetesNode>> hosts) {
        Optional<String> hostName = Optional.ofNullable(pod.getSpec().getNodeName());
        Optional<KubernetesNode> host = hostName.flatMap(hosts);
        Optional<String> lostHost = hostName.isPresent()
                ? hostName.filter(_ -> host.map(KubernetesNode::isLost).orElseGet(() -> isMarkedByNodeController(pod)))
                : pvc.filter(_ -> hasVolumeConflict(pod)).flatMap(claim -> lostHostOf(pod, claim, hosts));
        return new Member(
                pod.getMetadata().getName(),
                pod.getMetadata().getUid(),
                hostName,
                SetHosts.zoneOf(pod, host),
                NodeVolumes.mountedBy(pod),
                lostHost,
                mobility(pod, pvc));
    }

    /// Returns the Kubernetes node that holds an unschedulable pod's volume, if that node has failed. A node that
    /// is merely cordoned or full has not failed. A node that cannot be looked up is assumed to have failed, unless
    /// the scheduler reports a cordon.
    private static Optional<String> lostHostOf(
            Pod pod, PersistentVolumeClaim pvc, Function<String, Optional<KubernetesNode>> hosts) {
        Optional<String> selected =
                Optional.ofNullable(pvc.getMetadata().getAnnotations().get(SELECTED_NODE));
        boolean isLost = selected.flatMap(hosts)
                .map(KubernetesNode::isLost)
                .orElseGet(() -> !PodFields.schedulerMessageContains(pod, CORDONED));
        return Optional.of(selected.map(name -> "Kubernetes node " + name).orElse("a Kubernetes node or zone"))
                .filter(_ -> isLost);
    }

    private static boolean hasVolumeConflict(Pod pod) {
        return VOLUME_CONFLICTS.stream().anyMatch(words -> PodFields.schedulerMessageContains(pod, words));
    }

    /// Whether the pod's conditions show that its Kubernetes node has failed. In that case the node controller sets
    /// Ready to false but leaves ContainersReady true, and evicts the pod five minutes later.
    private static boolean isMarkedByNodeController(Pod pod) {
        boolean isMarkedNotReady =
                PodFields.condition(pod, "ContainersReady", "True").isPresent()
                        && PodFields.condition(pod, "Ready", "False")
                                .filter(ready -> !"ReadinessGatesNotReady".equals(ready.getReason()))
                                .isPresent();
        return isMarkedNotReady
                || PodFields.condition(pod, "DisruptionTarget", "True")
                        .filter(target -> "DeletionByTaintManager".equals(target.getReason()))
                        .isPresent();
    }

    /// Returns whether the pod, and its volume, may be moved for rebalancing. A pod with inter-pod affinity is
    /// never moved, because the user chose its placement.
    private static Member.Mobility mobility(Pod pod, Optional<PersistentVolumeClaim> pvc) {
        Affinity affinity = pod.getSpec().getAffinity();
        if (!pod.getMetadata().getAnnotations().containsKey(MOVABLE)
                || (affinity != null && affinity.getPodAffinity() != null)) {
            return Member.Mobility.NONE;
        }
        if (pvc.filter(MemberPvcs::replacesLostVolume).isPresent()) {
            return Member.Mobility.POD_AND_VOLUME;
        }
        boolean cameBack = pvc.map(claim -> claim.getMetadata().getAnnotations().get(MemberPvcs.MOVED_FROM))
                .filter(host -> host.equals(pod.getSpec().getNodeName()))
                .isPresent();
        return cameBack ? Member.Mobility.NONE : Member.Mobility.POD;
    }
}
