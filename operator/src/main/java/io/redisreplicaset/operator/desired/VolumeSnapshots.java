package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.TypedLocalObjectReference;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The VolumeSnapshot of a node's claim. The kind is an add-on of a cluster, so it has no class here.
public final class VolumeSnapshots {
    public static final String GROUP = "snapshot.storage.k8s.io";
    public static final String VERSION = "v1";
    public static final String KIND = "VolumeSnapshot";

    private VolumeSnapshots() {}

    /// It has no owner: it is most needed when the set is gone.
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

    /// What the first claim is filled from. The others begin empty: two copies of one disk would be one voter.
    static Optional<TypedLocalObjectReference> source(RedisReplicaSet set) {
        return Optional.ofNullable(set.getSpec().persistence().fromVolumeSnapshot())
                .filter(_ -> set.restoresVolumeSnapshot())
                .map(name -> new TypedLocalObjectReference(GROUP, KIND, name));
    }
}
