package io.redisreplicaset.operator.desired;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The objects of a set whose pods are all labelled, and whose PVCs were never replaced.
public final class DesiredObjects {
    private DesiredObjects() {}

    public static List<Service> services(RedisReplicaSet set) {
        List<Service> required = NodeServices.required(set, true, set.getSpec().replicas() == 1);
        return Stream.concat(required.stream(), NodeServices.optional(set).stream())
                .toList();
    }

    public static Optional<PersistentVolumeClaim> pvc(RedisReplicaSet set, int ordinal) {
        return NodeVolumes.pvc(set, PvcName.first(set.getMetadata().getName(), ordinal));
    }
}
