package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.redisreplicaset.operator.api.PersistenceSpec;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A PVC annotation that records the size and StorageClass requested at creation.
///
/// The PVC's own fields may differ: admission fills in the default class, and a policy may change class and size.
public final class PvcRequest {
    public static final String ANNOTATION = RedisReplicaSet.GROUP + "/created-for";

    /// The annotation with the last request that the PVC was found to meet, in the same format. A volume is replaced
    /// only for an edit that came later. So neither an upgrade of the operator, an admission policy nor an
    /// expansion causes a replacement.
    public static final String ACCEPTED_FOR = RedisReplicaSet.GROUP + "/accepted-for";

    private static final Pattern FORMAT = Pattern.compile("(\\S+) ([0-9]{1,18}) (\\S+)");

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

    /// Whether this bound PVC must be replaced, because the spec now asks for a smaller size or another class.
    public static boolean needsReplacement(RedisReplicaSet set, PersistentVolumeClaim pvc) {
        String wanted = set.getSpec().persistence().storageClassName();
        boolean hasOtherClass = wanted != null
                && !wanted.equals(pvc.getSpec().getStorageClassName())
                && accepted(set, pvc)
                        .filter(last -> !last.storageClass().equals(wanted))
                        .isPresent();
        return hasOtherClass || needsShrinking(set, pvc);
    }

    public static boolean needsShrinking(RedisReplicaSet set, PersistentVolumeClaim pvc) {
        long wanted = bytes(set.getSpec().persistence().size());
        return accepted(set, pvc).filter(last -> wanted < last.bytes()).isPresent() && wanted < usableBytes(pvc);
    }

    /// Whether this resource, and not an earlier one with the same identity, has used the PVC.
    public static boolean isAcceptedBy(RedisReplicaSet set, PersistentVolumeClaim pvc) {
        return Annotations.get(pvc, ACCEPTED_FOR)
                .filter(request -> request.startsWith(set.getMetadata().getUid() + " "))
                .isPresent();
    }

    private record Accepted(long bytes, String storageClass) {}

    /// Empty for a PVC without a volume, and for one that this set has not annotated.
    private static Optional<Accepted> accepted(RedisReplicaSet set, PersistentVolumeClaim pvc) {
        return Annotations.get(pvc, ACCEPTED_FOR)
                .filter(_ -> set.getSpec().persistence().enabled() && isBound(pvc))
                .map(FORMAT::matcher)
                .filter(fields -> fields.matches()
                        && fields.group(1).equals(set.getMetadata().getUid()))
                .map(fields -> new Accepted(Long.parseLong(fields.group(2)), fields.group(3)));
    }

    public static boolean isBound(PersistentVolumeClaim pvc) {
        return pvc.getStatus() != null && "Bound".equals(pvc.getStatus().getPhase());
    }

    /// The size of a bound PVC. Its request and its capacity can differ, so the smaller one counts.
    public static long usableBytes(PersistentVolumeClaim pvc) {
        return Math.min(requestedBytes(pvc), bytes(pvc.getStatus().getCapacity().get("storage")));
    }

    public static long requestedBytes(PersistentVolumeClaim pvc) {
        return bytes(pvc.getSpec().getResources().getRequests().get("storage"));
    }

    /// Converts a Kubernetes quantity to bytes; null gives 0.
    public static long bytes(@Nullable Quantity size) {
        return size == null ? 0 : size.getNumericalAmount().longValue();
    }
}
