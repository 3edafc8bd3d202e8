package io.redisreplicaset.operator.reconcile.volume;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.PvcName;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/// The PVCs of a set, and which of them each member uses. Pure.
///
/// A member's volume is replaced by a single write: the label [Labels#REPLACED] on its PVC. No pod is created on a PVC
/// with that label, so the member's next pod gets the next name, whichever operator creates it.
public record MemberPvcs(String set, Collection<PersistentVolumeClaim> pvcs) {
    /// The values of [Labels#REPLACED].
    public static final String NODE_LOST = "node-lost";

    public static final String MOVED = "moved";

    /// The PVC annotation that names the PVC which this one replaces, after that one's Kubernetes node was lost.
    static final String REPLACES = RedisReplicaSet.GROUP + "/replaces";

    /// The PVC annotation that names the Kubernetes node which the operator last tried to move the pod away from.
    /// If the pod is scheduled there again, its volume is tied to that node.
    public static final String MOVED_FROM = RedisReplicaSet.GROUP + "/moved-from";

    /// The PVC that the member uses, or will use when its pod is created. It need not exist.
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

    public static boolean isReplaced(PersistentVolumeClaim pvc) {
        return pvc.getMetadata().getLabels().containsKey(Labels.REPLACED);
    }

    public static boolean replacesLostVolume(PersistentVolumeClaim pvc) {
        return pvc.getMetadata().getAnnotations().containsKey(REPLACES);
    }
}
