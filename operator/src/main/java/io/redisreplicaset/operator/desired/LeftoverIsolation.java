package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.Bounds;
import io.redisreplicaset.operator.api.Isolation;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import java.util.Optional;

/// Lets a pod keep `CloseWrites` when its set is scaled down to one data node, whose default is `KeepWriting`.
///
/// The setting has no effect below three voters. Replacing the only data node for it would interrupt the service, and
/// without a volume the update would halt for good.
public final class LeftoverIsolation {
    private LeftoverIsolation() {}

    /// Returns the revision label that the pod must get; empty if its label is right.
    public static Optional<String> revisionFor(Pod pod, RedisReplicaSetSpec spec, String image, TlsSetup tls) {
        if (spec.isolation() != Isolation.KEEP_WRITING
                || !PodFields.nodeArguments(pod).contains(Isolation.CLOSE_WRITES.directive())) {
            return Optional.empty();
        }
        String label = pod.getMetadata().getLabels().get(Labels.REVISION);
        String wanted = PodRevision.of(spec, image, tls);
        String leftover = PodRevision.with(Isolation.CLOSE_WRITES, spec, image, tls);
        return spec.replicas() >= Bounds.MIN_REPLICAS_FOR_QUORUM
                ? Optional.of(leftover).filter(_ -> wanted.equals(label))
                : Optional.of(wanted).filter(_ -> spec.replicas() == 1 && leftover.equals(label));
    }
}
