package io.redisreplicaset.operator.reconcile.volume;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.PvcName;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/// Determines which of a replica set's PVCs each data node uses. Pure.
///
/// To give a data node a new volume, the operator only adds the label [Labels#REPLACED] to the old PVC. Any operator
/// process that creates the next pod then skips that PVC and uses the next PVC name in sequence.
public record MemberPvcs(String set, Collection<PersistentVolumeClaim> pvcs) {
    /// The value of [Labels#REPLACED] for a PVC that was replaced because its Kubernetes node failed.
    public static final String NODE_LOST = "node-lost";

    public static final String SET_ASIDE = "set-aside";
    public static final String MOVED = "moved";

    /// The value of [Labels#REPLACED] for a PVC that a change of `spec.persistence` has left over.
    public static final String SPEC_CHANGED = "spec-changed";

    /// The annotation on a PVC that was created for the stand-in of a set of one.
    static final String STAND_IN = RedisReplicaSet.GROUP + "/stand-in";

    /// The annotation on a PVC that was created because a Kubernetes node failed. Its value is the name of the old PVC.
    static final String REPLACES = RedisReplicaSet.GROUP + "/replaces";

    /// The PVC annotation that records where the pod ran before the operator last tried to move it. If the pod
    /// lands on that Kubernetes node again, its volume must be tied to that node.
    public static final String MOVED_FROM = RedisReplicaSet.GROUP + "/moved-from";

    /// Returns the name of the PVC for the data node with this ordinal. The PVC may not exist yet.
    public PvcName current(int ordinal) {
        return pvcs.stream()
                .flatMap(pvc -> PvcName.parse(set, pvc.getMetadata().getName())
                        .filter(name -> name.ordinal() == ordinal)
                        .map(name -> isReplaced(pvc) ? name.next() : name)
                        .stream())
                .max(Comparator.comparingInt(PvcName::replacement))
                .orElseGet(() -> PvcName.first(set, ordinal));
    }

    public Optional<PersistentVolumeClaim> named(String name) {
        return pvcs.stream()
                .filter(pvc -> pvc.getMetadata().getName().equals(name))
                .findFirst();
    }

    /// Returns the name of this PVC's predecessor, if that was replaced because its Kubernetes node was lost.
    public Optional<String> lostPredecessor(PvcName name) {
        return pvcs.stream()
                .filter(pvc -> NODE_LOST.equals(pvc.getMetadata().getLabels().get(Labels.REPLACED)))
                .map(pvc -> pvc.getMetadata().getName())
                .filter(old -> PvcName.parse(set, old).map(PvcName::next).equals(Optional.of(name)))
                .findFirst();
    }

    /// Whether the next pod will not get this PVC.
    public boolean endsWithItsPod(String name) {
        return named(name)
                .filter(pvc -> pvc.isMarkedForDeletion() || isReplaced(pvc))
                .isPresent();
    }

    public static boolean isReplaced(PersistentVolumeClaim pvc) {
        return pvc.getMetadata().getLabels().containsKey(Labels.REPLACED);
    }

    public static boolean isLeftBySpecChange(PersistentVolumeClaim pvc) {
        return SPEC_CHANGED.equals(pvc.getMetadata().getLabels().get(Labels.REPLACED));
    }

    public static boolean replacesLostVolume(PersistentVolumeClaim pvc) {
        return pvc.getMetadata().getAnnotations().containsKey(REPLACES);
    }
}
