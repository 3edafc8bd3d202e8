package io.redisreplicaset.operator.reconcile.volume;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.desired.EphemeralStorage;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.NodeVolumes;
import io.redisreplicaset.operator.desired.PvcName;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.pod.SetPods;
import io.redisreplicaset.operator.resource.EphemeralStorageReport;
import io.redisreplicaset.operator.resource.VolumePlan;
import io.redisreplicaset.operator.topology.model.ClusterView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Expands and repairs the PVCs of one replica set, following its [VolumePlan]. Confined to the reconcile thread.
public final class VolumeExpansionReconciler {
    private final OperatorEnvironment env;
    private final SetPods setPods;
    private final PvcReconciler pvcReconciler;
    private Optional<VolumePlan> plan = Optional.empty();
    private List<VolumePlan.Finding> reported = List.of();

    public VolumeExpansionReconciler(OperatorEnvironment env, SetPods setPods, PvcReconciler pvcReconciler) {
        this.env = env;
        this.setPods = setPods;
        this.pvcReconciler = pvcReconciler;
    }

    /// Recomputes the volume expansion plan from the observed state.
    ///
    /// @return the status, with the `StorageReady` condition if the set has volumes or an ephemeral storage limit
    public RedisReplicaSetStatus observe(RedisReplicaSet set, ClusterView view, RedisReplicaSetStatus status) {
        if (!set.getSpec().persistence().enabled()) {
            plan = Optional.empty();
            return EphemeralStorageReport.describe(set, setPods.of(set), view, status);
        }
        VolumePlan seen = new VolumePlan(
                set.getSpec().persistence(),
                pvcReconciler.volumes(set, view),
                view.changes().addingVolume());
        plan = Optional.of(seen);
        return status.toBuilder()
                .condition(seen.condition(view.now(), set.getMetadata().getGeneration()))
                .build();
    }

    /// Returns the `dir-max-size` of each data node whose storage has a size, unless `spec.config` sets it.
    public Map<String, Long> directoryLimits(RedisReplicaSet set) {
        if (set.getSpec().config().containsKey("dir-max-size")) {
            return Map.of();
        }
        Map<String, Long> limits = new HashMap<>();
        for (Pod pod : setPods.of(set)) {
            String node = pod.getMetadata().getName();
            Optional<Long> size = NodeVolumes.mountedBy(pod).isPresent()
                    ? pvcReconciler.sizeBytes(
                            set,
                            Names.ordinal(set.getMetadata().getName(), node).orElseThrow())
                    : EphemeralStorage.usableBytes(pod);
            // 0 would mean no limit.
            size.ifPresent(bytes -> limits.put(node, Math.max(1, bytes)));
        }
        return Map.copyOf(limits);
    }

    /// Updates the existing PVCs and executes the [PvcRepairs]. Thread-safe.
    ///
    /// @return an obstacle for each write that the API server rejected
    public List<Obstacle> reconcile(RedisReplicaSet set) {
        List<Obstacle> refusals = pvcReconciler.reconcile(set);
        MemberPvcs pvcs = pvcReconciler.of(set);
        PvcRepairs.of(set, pvcs, setPods.of(set)).forEach(repair -> execute(set, pvcs, repair));
        return refusals;
    }

    private void execute(RedisReplicaSet set, MemberPvcs pvcs, PvcRepairs.Repair repair) {
        switch (repair) {
            case PvcRepairs.Repair.CreatePvc(PvcName name) -> {
                if (pvcReconciler.create(set, name, pvcs)) {
                    env.emit(set, Reason.VOLUME_RECREATED, "PVC " + name + " was missing, and is created again");
                }
            }
            case PvcRepairs.Repair.DeletePvc(PersistentVolumeClaim pvc) -> {
                if (pvcReconciler.deleteUnchanged(pvc)) {
                    env.emit(
                            set,
                            Reason.VOLUME_RECREATED,
                            "Deleting PVC " + pvc.getMetadata().getName()
                                    + ": it never got a volume, and spec.persistence has changed");
                }
            }
            case PvcRepairs.Repair.DeletePod(Pod pod, String pvc) -> {
                setPods.delete(pod);
                env.emit(
                        set,
                        Reason.NODE_DELETED,
                        "Deleting pod " + pod.getMetadata().getName() + ": it cannot start, because PVC " + pvc
                                + " is being deleted");
            }
        }
    }

    /// Emits new volume warnings, and requests the next planned PVC expansion.
    ///
    /// @return the API server's error, if it rejected the expansion
    public List<Obstacle> grow(RedisReplicaSet set) {
        List<VolumePlan.Finding> warnings = plan.map(VolumePlan::warnings).orElse(List.of());
        warnings.stream()
                .filter(warning -> !reported.contains(warning))
                .forEach(warning -> env.emit(set, warning.reason(), warning.message()));
        reported = warnings;
        return plan.flatMap(VolumePlan::next)
                .map(growth -> pvcReconciler.grow(set, growth))
                .orElse(List.of());
    }
}
