package io.redisreplicaset.operator.reconcile.volume;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.ReclaimPolicy;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.desired.Labels;
import io.redisreplicaset.operator.desired.NodeVolumes;
import io.redisreplicaset.operator.desired.PvcRequest;
import io.redisreplicaset.operator.reconcile.kube.ApiErrors;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.pod.SetPods;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Makes the API requests of a volume change: the dry run before it, giving up a PVC, and the clean-up after it.
/// Thread-safe.
public record VolumeReplacer(OperatorEnvironment env, SetPods pods, PvcReconciler pvcs) {
    public VolumeChanges changes(RedisReplicaSet set) {
        return new VolumeChanges(set, pvcs.of(set), pods.of(set));
    }

    /// Returns why a data node could not get its next PVC, so that its present storage is not given up in vain.
    public Optional<String> refusal(RedisReplicaSet set) {
        VolumeChanges changes = changes(set);
        return changes.nextPvcs().stream()
                .flatMap(name -> changes
                        .pvcs()
                        .named(name.toString())
                        .map(present -> ofOtherSet(set, present))
                        .orElseGet(() -> dryRun(pvcs.desired(set, name, changes.pvcs())))
                        .stream())
                .findFirst();
    }

    private static Optional<String> ofOtherSet(RedisReplicaSet set, PersistentVolumeClaim pvc) {
        return Optional.of(pvc)
                .filter(_ -> PvcReconciler.isOfOtherSet(set, pvc))
                .map(_ -> "PVC " + pvc.getMetadata().getName() + " holds the data of an earlier set of this name."
                        + " Delete it, or keep it with the label " + Labels.REPLACED + "=" + MemberPvcs.SET_ASIDE);
    }

    private Optional<String> dryRun(PersistentVolumeClaim pvc) {
        try {
            env.client().resource(pvc).dryRun().create();
            return Optional.empty();
        } catch (KubernetesClientException refused) {
            return refused.getCode() == HttpURLConnection.HTTP_CONFLICT
                    ? Optional.empty()
                    : Optional.of("spec.persistence: expected a PVC that the API server accepts, got: "
                            + ApiErrors.messageOf(refused));
        }
    }

    /// Labels the PVC of a data node's pod as replaced, so that its next pod gets a new one.
    public void retire(RedisReplicaSet set, String node) {
        pods.of(set, node)
                .flatMap(NodeVolumes::mountedBy)
                .flatMap(pvcs.of(set)::named)
                .filter(pvc -> PvcRequest.needsReplacement(set, pvc) && !MemberPvcs.isReplaced(pvc))
                .ifPresent(pvc -> retire(set, pvc, node + " moves to a new volume"));
    }

    private void retire(RedisReplicaSet set, PersistentVolumeClaim pvc, String why) {
        String name = pvc.getMetadata().getName();
        pvcs.markReplaced(set, name, MemberPvcs.SPEC_CHANGED);
        if (!set.getSpec().persistence().enabled()
                || set.getSpec().persistence().replacedVolumePolicy() != ReclaimPolicy.DELETE) {
            env.emit(
                    set, Reason.OLD_VOLUME_KEPT, why + ". PVC " + name + " is kept: delete it once the set is Running");
        }
    }

    /// Returns the writes that label or delete the PVCs that a finished change has left.
    public List<Runnable> cleanUp(RedisReplicaSet set) {
        VolumeChanges changes = changes(set);
        List<Runnable> writes = new ArrayList<>();
        changes.abandoned().forEach(pvc -> writes.add(() -> retire(set, pvc, "A volume is no longer used")));
        changes.deletable().forEach(pvc -> writes.add(() -> delete(set, pvc)));
        return writes;
    }

    private void delete(RedisReplicaSet set, PersistentVolumeClaim pvc) {
        if (pvcs.deleteUnchanged(pvc)) {
            env.emit(
                    set,
                    Reason.OLD_VOLUME_DELETED,
                    "Deleting PVC " + pvc.getMetadata().getName()
                            + ": every member has saved the data on its new volume");
        }
    }
}
