package io.redisreplicaset.operator.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetSpec;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.ResourcesSpec;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.desired.DefaultResources;
import io.redisreplicaset.operator.desired.DefaultStorageRequest;
import io.redisreplicaset.operator.desired.EphemeralStorage;
import io.redisreplicaset.operator.desired.SetIdentity;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.pod.PodDryRun;
import io.redisreplicaset.operator.reconcile.pod.SetPods;
import io.redisreplicaset.operator.reconcile.volume.PvcReconciler;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Gives a new set its [DefaultResources], and warns of pods that request no CPU or memory.
final class ResourceRequests {
    private final OperatorEnvironment env;
    private final SetPods setPods;
    private final PvcReconciler pvcs;

    ResourceRequests(OperatorEnvironment env, SetPods setPods, PvcReconciler pvcs) {
        this.env = env;
        this.setPods = setPods;
        this.pvcs = pvcs;
    }

    /// Whether to choose the default requests now, just before the first pod is created. Until then they follow the
    /// spec.
    boolean areDue(RedisReplicaSet set, RedisReplicaSetStatus status) {
        return status.epoch() == 0
                && (status.defaultResources() == null
                        || status.observedGeneration() < set.getMetadata().getGeneration())
                && setPods.of(set).isEmpty()
                && (DefaultResources.applyTo(set.getSpec())
                        || !set.getSpec().persistence().enabled());
    }

    /// Whether the set starts without data from volumes, a backup, a snapshot or `spec.source`.
    ///
    /// @param earlier the requests chosen for an earlier spec. The PVCs that were created since then are empty
    private boolean startsEmpty(RedisReplicaSet set, @Nullable ResourcesSpec earlier) {
        RedisReplicaSetSpec spec = set.getSpec();
        boolean hasNewVolumes = (earlier != null && DefaultResources.includeMemory(earlier))
                || (SetIdentity.on(set).isEmpty() && pvcs.of(set).pvcs().isEmpty());
        return spec.bootstrap() == null && spec.source() == null && hasNewVolumes;
    }

    /// Chooses the default requests.
    ///
    /// @param pod the pod as it would be created without them
    ResourcesSpec choose(RedisReplicaSet set, RedisReplicaSetStatus status, Pod pod) {
        Pod admitted = PodDryRun.admitted(env.client(), pod);
        Map<String, Quantity> requests = new TreeMap<>();
        if (DefaultResources.applyTo(set.getSpec())) {
            requests.putAll(
                    DefaultResources.choose(set.getSpec(), admitted, startsEmpty(set, status.defaultResources()))
                            .requests());
        }
        DefaultStorageRequest.choose(set.getSpec(), pod, admitted)
                .ifPresent(size -> requests.put(EphemeralStorage.RESOURCE, size));
        return new ResourcesSpec(requests, Map.of());
    }

    /// Returns the status with the `ResourcesRequested` condition. It is based on the live pods, so LimitRange defaults
    /// count.
    RedisReplicaSetStatus describe(RedisReplicaSet set, RedisReplicaSetStatus status) {
        List<Pod> pods = setPods.of(set);
        if (pods.isEmpty()) {
            return status;
        }
        String missing = pods.stream()
                .flatMap(pod -> DefaultResources.notRequestedBy(pod).stream())
                .distinct()
                .sorted()
                .collect(Collectors.joining(" or "));
        String message = missing.isEmpty()
                ? "Every pod requests CPU and memory"
                : "The pods request no " + missing + ", so on a busy Kubernetes node they can be starved or killed"
                        + " first. Set spec.resources.requests; that restarts them one by one";
        return status.toBuilder()
                .condition(SetCondition.of(
                        ConditionType.RESOURCES_REQUESTED,
                        missing.isEmpty(),
                        missing.isEmpty() ? "RequestsSet" : Reason.RESOURCES_MISSING.word(),
                        message,
                        env.wallClock().instant().truncatedTo(ChronoUnit.SECONDS),
                        set.getMetadata().getGeneration()))
                .build();
    }

    /// Emits a warning Event if this status update turned the `ResourcesRequested` condition false.
    void warn(RedisReplicaSet set, RedisReplicaSetStatus before, RedisReplicaSetStatus after) {
        after.problem(ConditionType.RESOURCES_REQUESTED)
                .filter(found -> before.problem(found.type()).isEmpty())
                .ifPresent(found -> env.emit(set, Reason.RESOURCES_MISSING, found.message()));
    }
}
