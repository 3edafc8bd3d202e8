package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.TypedLocalObjectReference;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Builds the VolumeSnapshot of a data node's PVC. The kind is an optional CRD, so a generic resource is used.
public final class VolumeSnapshots {
    public static final String GROUP = "snapshot.storage.k8s.io";
    public static final String VERSION = "v1";
    public static final String KIND = "VolumeSnapshot";

    private VolumeSnapshots() {}

    /// Builds the VolumeSnapshot without an owner reference, so that it survives the deletion of the replica set.
    public static GenericKubernetesResource of(RedisReplicaSet set, String name, PvcName source) {
        String setName = set.getMetadata().getName();
        Map<String, Object> spec = new HashMap<>();
        spec.put("source", Map.of("persistentVolumeClaimName", source.toString()));
        Optional.ofNullable(set.getSpec().persistence().volumeSnapshotClassName())
                .ifPresent(named -> spec.put("volumeSnapshotClassName", named));
        return new GenericKubernetesResourceBuilder()
                .withApiVersion(GROUP + "/" + VERSION)
                .withKind(KIND)
                .withMetadata(Metadata.unowned(set, name, Labels.ofNode(setName, source.ordinal()))
                        .addToAnnotations(SetIdentity.ANNOTATION, SetIdentity.of(set))
                        .addToAnnotations(PruneProtection.ANNOTATIONS)
                        .build())
                .addToAdditionalProperties("spec", spec)
                .build();
    }

    /// Returns the VolumeSnapshot to use as the `dataSource` of the first node's PVC. The other PVCs start empty,
    /// because each disk stores a node id that must be unique in elections.
    static Optional<TypedLocalObjectReference> source(RedisReplicaSet set) {
        return Optional.ofNullable(set.getSpec().persistence().fromVolumeSnapshot())
                .filter(_ -> set.restoresVolumeSnapshot())
                .map(name -> new TypedLocalObjectReference(GROUP, KIND, name));
    }
}
