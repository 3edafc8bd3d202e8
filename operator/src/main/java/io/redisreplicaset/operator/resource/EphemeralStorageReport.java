package io.redisreplicaset.operator.resource;

import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.desired.EphemeralStorage;
import io.redisreplicaset.operator.topology.model.ClusterView;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import java.util.List;
import java.util.Optional;

/// Builds the `StorageReady` condition of a set without PVCs, if its pods have a storage limit. Pure.
public final class EphemeralStorageReport {
    private static final long MIB = 1 << 20;

    private EphemeralStorageReport() {}

    /// Returns the status with the condition, which keeps its last value while no master is serving.
    public static RedisReplicaSetStatus describe(
            RedisReplicaSet set, List<Pod> pods, ClusterView view, RedisReplicaSetStatus status) {
        Optional<NodeStatus> master = view.servingMaster();
        if (master.isEmpty()) {
            return status;
        }
        Optional<Long> usable = pods.stream()
                .flatMap(pod -> EphemeralStorage.usableBytes(pod).stream())
                .min(Long::compare);
        if (usable.isEmpty()) {
            return status.toBuilder()
                    .withoutCondition(ConditionType.STORAGE_READY)
                    .build();
        }
        long needed = EphemeralStorage.neededBytes(
                set.getSpec(), dataBytes(master.get().memory()));
        boolean fits = needed <= usable.get();
        String message = fits
                ? "The ephemeral storage limit holds the snapshots of the data"
                : "Snapshots may need " + Math.ceilDiv(needed, MIB) + " MiB, but the pods' storage limit leaves "
                        + Math.max(0, usable.get()) / MIB
                        + " MiB, so the kubelet may evict them. Raise ephemeral-storage in spec.resources, or lower maxmemory";
        return status.toBuilder()
                .condition(SetCondition.of(
                        ConditionType.STORAGE_READY,
                        fits,
                        fits ? "VolumesHaveRoom" : Reason.EPHEMERAL_STORAGE_LOW.word(),
                        message,
                        view.now(),
                        set.getMetadata().getGeneration()))
                .build();
    }

    /// A `maxmemory` that only reflects the machine says nothing about the data. The memory in use counts then, rounded
    /// up to a power of two so that the status rarely changes.
    private static long dataBytes(NodeStatus.Memory memory) {
        boolean isSized = memory.budget()
                .filter(budget -> budget.configuredBytes() > 0 || budget.limitBytes() > 0)
                .isPresent();
        return isSized ? memory.maxBytes() : 2 * Long.highestOneBit(memory.usedBytes());
    }
}
