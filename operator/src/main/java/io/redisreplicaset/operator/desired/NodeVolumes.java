package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.PersistenceSpec;
import io.redisreplicaset.operator.api.ReclaimPolicy;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Builds the PVC of a data node.
public final class NodeVolumes {
    /// The annotation on the PVCs of a restored shard until all shards are restored. It outlives the sharded set.
    public static final String UNFINISHED_RESTORE = RedisReplicaSet.GROUP + "/unfinished-restore";

    /// Each volume is written by one pod, on one Kubernetes node at a time.
    private static final String ACCESS_MODE = "ReadWriteOnce";

    private NodeVolumes() {}

    /// Builds a data node's PVC, or returns empty if persistence is disabled. A replacement PVC starts empty, even
    /// after a VolumeSnapshot restore.
    ///
    /// A retained PVC has no owner reference, so that it is not garbage-collected with the replica set. Applying a
    /// larger size to an existing PVC expands the volume if its StorageClass allows that.
    public static Optional<PersistentVolumeClaim> pvc(RedisReplicaSet set, PvcName name) {
        PersistenceSpec persistence = set.getSpec().persistence();
        if (!persistence.enabled() || persistence.size() == null) {
            return Optional.empty();
        }
        boolean isFirst = name.equals(PvcName.first(name.set(), 0));
        return Optional.of(new PersistentVolumeClaimBuilder()
                .withMetadata(metadata(set, name).build())
                .withNewSpec()
                .withAccessModes(ACCESS_MODE)
                .withStorageClassName(persistence.storageClassName())
                .withDataSource(isFirst ? VolumeSnapshots.source(set).orElse(null) : null)
                .withNewResources()
                .withRequests(Map.of("storage", persistence.size()))
                .endResources()
                .endSpec()
                .build());
    }

    public static boolean isRestoring(PersistentVolumeClaim pvc) {
        return pvc.getMetadata().getAnnotations().containsKey(UNFINISHED_RESTORE);
    }

    /// The name of the PVC that holds the pod's data; empty for an emptyDir.
    public static Optional<String> mountedBy(Pod pod) {
        return pod.getSpec().getVolumes().stream()
                .filter(volume -> volume.getName().equals(NodeContainer.DATA_VOLUME))
                .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
                .map(source -> source.getClaimName())
                .findFirst();
    }

    /// Returns a copy of the pod whose data volume uses the given PVC.
    public static Pod mount(Pod pod, PvcName name) {
        return pod.edit()
                .editSpec()
                .editMatchingVolume(volume -> volume.getName().equals(NodeContainer.DATA_VOLUME))
                .withNewPersistentVolumeClaim(name.toString(), false)
                .endVolume()
                .endSpec()
                .build();
    }

    private static ObjectMetaBuilder metadata(RedisReplicaSet set, PvcName name) {
        String pvc = name.toString();
        Map<String, String> labels = Labels.ofNode(name.set(), name.ordinal());
        labels.putAll(Labels.ofShard(set));
        ReclaimPolicy policy = set.getSpec().persistence().reclaimPolicy();
        ObjectMetaBuilder metadata = switch (policy) {
            case RETAIN -> Metadata.unowned(set, pvc, labels);
            case DELETE -> Metadata.owned(set, pvc, labels);
        };
        // A shard has `spec.bootstrap` until its sharded set's first round, and restores nothing on retained PVCs.
        if (set.getSpec().shard() != null
                && set.getSpec().bootstrap() != null
                && SetIdentity.on(set).isEmpty()) {
            metadata.addToAnnotations(UNFINISHED_RESTORE, "true");
        }
        // Record the replica set's id, so that a later replica set of the same name can reuse the data.
        return UserMetadata.addToPvc(metadata.addToAnnotations(PruneProtection.ANNOTATIONS), set.getSpec())
                .addToAnnotations(SetIdentity.ANNOTATION, SetIdentity.of(set));
    }
}
