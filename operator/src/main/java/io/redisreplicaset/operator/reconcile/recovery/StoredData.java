package io.redisreplicaset.operator.reconcile.recovery;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodeVolumes;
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

/// The existing PVCs and pods that are labelled with a replica set's name. Used to find the ID of the replica set that
/// wrote their data. Pure.
///
/// @param pvcs all PVCs with the replica set's labels
/// @param pods all pods with those labels, whatever their owner
record StoredData(RedisReplicaSet set, Collection<PersistentVolumeClaim> pvcs, Collection<Pod> pods) {
    /// Returns the data nodes' PVCs that are neither terminating nor replaced. Includes PVCs left over from a
    /// scale-down.
    List<PersistentVolumeClaim> usablePvcs() {
        return pvcs.stream()
                .filter(pvc -> ordinal(pvc).isPresent() && !MemberPvcs.isReplaced(pvc) && !pvc.isMarkedForDeletion())
                .toList();
    }

    /// Returns the usable PVCs whose ordinal is less than `spec.replicas`.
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

    /// Returns the data node pods that the replica set owns, and the orphaned ones that it could adopt.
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

    /// Returns the ID of a replica set that has already started. Uses the first of these that exists: its ID
    /// annotation, the ID on the master's PVC or pod, an ID shared by all PVCs and pods, or the resource's UID.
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
                .filter(this::mayHoldData)
                .flatMap(SetIdentity::on)
                .or(() -> memberPods().stream()
                        .filter(pod -> pod.getMetadata().getName().equals(master))
                        .findFirst()
                        .flatMap(SetIdentity::runBy));
    }

    private Optional<String> ofAllMembers() {
        List<String> ids = Stream.concat(
                        idsOn(memberPvcs().stream().filter(this::mayHoldData).toList()).stream(), podIds().stream())
                .distinct()
                .toList();
        return ids.size() == 1 ? Optional.of(ids.getFirst()) : Optional.empty();
    }

    /// While data is in emptyDirs, a PVC that no pod mounts is the leftover of an earlier set of this name.
    private boolean mayHoldData(PersistentVolumeClaim pvc) {
        List<Optional<String>> mounted =
                memberPods().stream().map(NodeVolumes::mountedBy).toList();
        return mounted.contains(Optional.of(pvc.getMetadata().getName()))
                || (set.getSpec().persistence().enabled() && !mounted.contains(Optional.<String>empty()));
    }

    private Optional<Integer> ordinal(PersistentVolumeClaim pvc) {
        return PvcName.parse(name(), pvc.getMetadata().getName()).map(PvcName::ordinal);
    }

    private String name() {
        return set.getMetadata().getName();
    }
}
