package io.redisreplicaset.operator.reconcile.recovery;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.Ownership;
import io.redisreplicaset.operator.desired.PvcName;
import io.redisreplicaset.operator.desired.SetIdentity;
import io.redisreplicaset.operator.reconcile.volume.MemberPvcs;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The PVCs and pods that hold data under a set's name, and the identity of that data. Pure.
///
/// @param pvcs all with the set's labels
/// @param pods all with the set's labels, whatever their owner
record StoredData(RedisReplicaSet set, Collection<PersistentVolumeClaim> pvcs, Collection<Pod> pods) {
    /// The PVCs that a data node of this name could mount, including those that a scale-down left.
    List<PersistentVolumeClaim> usablePvcs() {
        return pvcs.stream()
                .filter(pvc -> ordinal(pvc).isPresent() && !MemberPvcs.isReplaced(pvc) && !pvc.isMarkedForDeletion())
                .toList();
    }

    /// The usable PVCs within `spec.replicas`.
    List<PersistentVolumeClaim> memberPvcs() {
        return usablePvcs().stream()
                .filter(pvc -> ordinal(pvc).orElseThrow() < set.getSpec().replicas())
                .toList();
    }

    List<PersistentVolumeClaim> garbage() {
        return usablePvcs().stream()
                .filter(pvc -> Ownership.isOfDeletedSet(set, pvc))
                .toList();
    }

    Optional<PersistentVolumeClaim> pvcOf(int ordinal) {
        return usablePvcs().stream()
                .filter(pvc -> ordinal(pvc).orElseThrow() == ordinal)
                .findFirst();
    }

    /// The pods that the set owns or could adopt.
    List<Pod> memberPods() {
        return pods.stream()
                .filter(pod ->
                        Names.ordinal(name(), pod.getMetadata().getName()).isPresent())
                .filter(pod -> pod.hasOwnerReferenceFor(set) || Ownership.isOrphan(set, pod))
                .toList();
    }

    List<Pod> orphanedPods() {
        return memberPods().stream().filter(pod -> Ownership.isOrphan(set, pod)).toList();
    }

    Set<String> podIds() {
        return memberPods().stream()
                .filter(pod -> !pod.isMarkedForDeletion())
                .flatMap(pod -> SetIdentity.runBy(pod).stream())
                .collect(Collectors.toSet());
    }

    static Set<String> idsOn(List<PersistentVolumeClaim> pvcs) {
        return pvcs.stream().flatMap(pvc -> SetIdentity.on(pvc).stream()).collect(Collectors.toSet());
    }

    /// Returns the set ID of a set that has already started. Tries, in order: its annotation, its master's PVC or
    /// pod, the ID that all PVCs and pods agree on, and its UID.
    String identity() {
        return SetIdentity.on(set)
                .or(this::ofMaster)
                .or(this::ofAllMembers)
                .orElseGet(() -> set.getMetadata().getUid());
    }

    private Optional<String> ofMaster() {
        String master = set.getStatus().master();
        OptionalInt ordinal = master == null ? OptionalInt.empty() : Names.ordinal(name(), master);
        if (ordinal.isEmpty()) {
            return Optional.empty();
        }
        return pvcOf(ordinal.getAsInt())
                .flatMap(SetIdentity::on)
                .or(() -> memberPods().stream()
                        .filter(pod -> pod.getMetadata().getName().equals(master))
                        .findFirst()
                        .flatMap(SetIdentity::runBy));
    }

    private Optional<String> ofAllMembers() {
        List<String> ids = Stream.concat(idsOn(memberPvcs()).stream(), podIds().stream())
                .distinct()
                .toList();
        return ids.size() == 1 ? Optional.of(ids.getFirst()) : Optional.empty();
    }

    private Optional<Integer> ordinal(PersistentVolumeClaim pvc) {
        return PvcName.parse(name(), pvc.getMetadata().getName()).map(PvcName::ordinal);
    }

    private String name() {
        return set.getMetadata().getName();
    }
}
