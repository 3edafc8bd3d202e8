package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.redisreplicaset.operator.api.PersistenceSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A PVC annotation that records the size and StorageClass requested at creation.
///
/// The PVC's own fields may differ: admission fills in the default class, and a policy may change class and size.
public final class PvcRequest {
    public static final String ANNOTATION = RedisReplicaSet.GROUP + "/created-for";

    private PvcRequest() {}

    /// Returns the PVC annotation that records what was requested: the replica set's UID, the size and the
    /// StorageClass. The UID identifies PVCs that an earlier or copied replica set created.
    public static String of(RedisReplicaSet set) {
        PersistenceSpec spec = set.getSpec().persistence();
        return set.getMetadata().getUid() + " " + (spec.enabled() ? bytes(spec.size()) : 0) + " "
                + Objects.toString(spec.storageClassName(), "(default)");
    }

    /// Whether the spec's storage settings (size, StorageClass or `enabled`) have changed since this PVC was
    /// created. Always false for a PVC that another replica set created.
    public static boolean isOutdated(RedisReplicaSet set, PersistentVolumeClaim pvc) {
        String uid = set.getMetadata().getUid();
        String recorded = pvc.getMetadata().getAnnotations().get(ANNOTATION);
        if (recorded != null) {
            return recorded.startsWith(uid + " ") && !recorded.equals(of(set));
        }
        // Older PVCs have no annotation with the original request, so compare their actual size and class. An admission
        // policy may have changed those. That causes at most one re-creation, because the new PVC has the annotation.
        PersistenceSpec spec = set.getSpec().persistence();
        boolean isAsWanted = spec.enabled()
                && (spec.storageClassName() == null
                        || spec.storageClassName().equals(pvc.getSpec().getStorageClassName()))
                && bytes(spec.size()) == requestedBytes(pvc);
        return SetIdentity.on(pvc).equals(Optional.of(uid)) && !isAsWanted;
    }

    public static long requestedBytes(PersistentVolumeClaim pvc) {
        return bytes(pvc.getSpec().getResources().getRequests().get("storage"));
    }

    /// Converts a Kubernetes quantity to bytes; null gives 0.
    public static long bytes(@Nullable Quantity size) {
        return size == null ? 0 : size.getNumericalAmount().longValue();
    }
}
