package io.redisreplicaset.operator.reconcile.volume;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.NodeVolumes;
import io.redisreplicaset.operator.desired.PvcName;
import io.redisreplicaset.operator.desired.PvcRequest;
import io.redisreplicaset.operator.reconcile.pod.PodNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Plans the PVC repairs that let Pending pods start. Pure.
///
/// No repair deletes a bound PVC.
final class PvcRepairs {
    private PvcRepairs() {}

    sealed interface Repair {
        /// A Pending pod mounts a PVC that does not exist, because it was deleted together with the previous pod.
        record CreatePvc(PvcName name) implements Repair {}

        /// Delete a PVC that was never bound, to re-create it with the spec's new StorageClass or size.
        /// Kubernetes does not allow changing either on an unbound PVC.
        record DeletePvc(PersistentVolumeClaim pvc) implements Repair {}

        /// Delete a pod that is deadlocked with its terminating PVC: the kubelet does not mount such a PVC, and
        /// Kubernetes does not remove it while a scheduled pod uses it.
        record DeletePod(Pod pod, String pvc) implements Repair {}
    }

    static List<Repair> of(RedisReplicaSet set, MemberPvcs pvcs, List<Pod> pods) {
        List<Repair> repairs = new ArrayList<>();
        pvcs.pvcs().stream()
                .filter(pvc -> isUnprovisioned(set, pvc) && PvcRequest.isOutdated(set, pvc))
                .forEach(pvc -> repairs.add(new Repair.DeletePvc(pvc)));
        pods.stream()
                .filter(PodNodes::isPending)
                .forEach(pod -> NodeVolumes.mountedBy(pod)
                        .flatMap(name -> PvcName.parse(pvcs.set(), name))
                        .flatMap(name -> forPendingPod(new VolumeChanges(set, pvcs, pods), pod, name))
                        .ifPresent(repairs::add));
        return repairs;
    }

    private static Optional<Repair> forPendingPod(VolumeChanges changes, Pod pod, PvcName name) {
        Optional<PersistentVolumeClaim> pvc = changes.pvcs().named(name.toString());
        if (pvc.isEmpty()) {
            boolean isWanted = changes.set().getSpec().persistence().enabled() && name.ordinal() < changes.members();
            return isWanted ? Optional.of(new Repair.CreatePvc(name)) : Optional.empty();
        }
        // A pod with an IP address is not stuck: it has already mounted the terminating PVC and can start. Leave it
        // alone, because deleting it would let Kubernetes delete the volume.
        boolean isDeadlocked = pvc.get().isMarkedForDeletion()
                && pod.getSpec().getNodeName() != null
                && PodNodes.address(pod).isEmpty();
        return isDeadlocked ? Optional.of(new Repair.DeletePod(pod, name.toString())) : Optional.empty();
    }

    /// Whether the PVC is still waiting for a dynamically provisioned volume, and so is safe to delete. A PVC with
    /// a volume name, selector or data source that the operator did not set may be part of a restore, so it does
    /// not count.
    private static boolean isUnprovisioned(RedisReplicaSet set, PersistentVolumeClaim pvc) {
        var spec = pvc.getSpec();
        boolean hasSource = spec.getDataSource() != null || spec.getDataSourceRef() != null;
        return !pvc.isMarkedForDeletion()
                && pvc.getStatus() != null
                && "Pending".equals(pvc.getStatus().getPhase())
                && Objects.toString(spec.getVolumeName(), "").isEmpty()
                && spec.getSelector() == null
                && (!hasSource || set.restoresVolumeSnapshot());
    }
}
