package io.redisreplicaset.operator.backup;

import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.BootstrapSpec;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.LastDataLossStatus;
import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.StatusBuilder;
import io.redisreplicaset.operator.desired.MemorySizing;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.RestoreContainer;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import io.redisreplicaset.operator.topology.model.RestoredKeys;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/// The progress and the result of a replica set's restore. Pure.
///
/// The result is the [RestoreRecord] of the first pod. It is copied to `status.origin` as soon as the download has
/// finished, because the pod may be gone when the set starts.
///
/// @param obstacle why the backup is not available, or the first pod does not run
/// @param firstNode the last poll of the first data node
/// @param master the serving master's status
public record SetRestore(
        RedisReplicaSet set,
        RedisReplicaSetStatus status,
        Optional<Pod> firstPod,
        Optional<String> obstacle,
        Optional<Observation<NodeStatus>> firstNode,
        Optional<NodeStatus> master) {
    private static final long MIB = 1 << 20;

    /// Whether the set's restore is blocked for as long as this pod does not run.
    public static boolean waitsFor(RedisReplicaSet set, Pod pod) {
        return RestorePlan.isWanted(set)
                && set.getStatus().rootEpoch() == 0
                && pod.getMetadata()
                        .getName()
                        .equals(Names.node(set.getMetadata().getName(), RestoreContainer.ORDINAL));
    }

    /// Returns the status with the `Restored` condition and the origin. Only for a set that has that condition or
    /// `spec.bootstrap`.
    ///
    /// @param percent the progress of an archive's download
    public RedisReplicaSetStatus describe(int percent, Instant now) {
        BootstrapSpec wanted = set.getSpec().bootstrap();
        if (status.holds(ConditionType.RESTORED)) {
            return RestoreReport.revised(set, status, wanted, now)
                    .map(revised -> status.toBuilder().condition(revised).build())
                    .orElse(status);
        }
        if (wanted != null && !RestorePlan.isWanted(set)) {
            String why = wanted.origin() + " is not restored: the set uses the retained PVCs of an earlier set instead";
            return with(Optional.empty(), RestoreReport.condition(set, Reason.RESTORE_SKIPPED, why, now));
        }
        Optional<OriginStatus> origin = downloaded();
        if (wanted == null && (!hasStarted() || origin.isEmpty())) {
            return withOrigin(Optional.empty())
                    .withoutCondition(ConditionType.RESTORED)
                    .build();
        }
        if (hasStarted() && master.filter(SetRestore::hasCheckedKeys).isPresent()) {
            Optional<OriginStatus> checked = origin.map(this::checked)
                    .map(done -> done.withLeftBehind(
                            master.orElseThrow().source().record().leftBehind()));
            return with(checked, RestoreReport.completed(set, checked, wanted, now));
        }
        return with(
                origin,
                blocked()
                        .map(why -> RestoreReport.condition(set, Reason.RESTORE_BLOCKED, why, now))
                        .orElseGet(() ->
                                RestoreReport.condition(set, Reason.RESTORE_STARTED, activity(origin, percent), now)));
    }

    /// Whether the first pod is downloading an archive, and so serves its progress.
    public boolean hasPercent() {
        return !hasStarted()
                && RestorePlan.isWanted(set)
                && Objects.requireNonNull(set.getSpec().bootstrap()).fromArchive() != null
                && downloaded().isEmpty()
                && obstacle.isEmpty();
    }

    /// Returns a warning if `spec.bootstrap` was just removed, but its download stays on a PVC.
    public Optional<String> abandonedDownload() {
        return RestoreReport.origin(status)
                .filter(_ -> set.getSpec().bootstrap() == null
                        && !hasStarted()
                        && set.getSpec().persistence().enabled())
                .map(origin -> "spec.bootstrap was removed, but the PVC of " + firstName() + " keeps the data of "
                        + origin.from() + ". To start empty, delete the set and its PVCs");
    }

    private boolean hasStarted() {
        return status.rootEpoch() > 0;
    }

    /// Until the set has started, a new first pod may replace the download of the last one.
    private Optional<OriginStatus> downloaded() {
        return firstPod.flatMap(RestoreContainer::result)
                .map(RestoreRecord::parse)
                .flatMap(RestoreRecord::origin)
                .or(() -> RestoreReport.origin(status).filter(_ -> hasStarted()));
    }

    /// A master that reports no restored keys has none to check: it has an older release, or is not the first one.
    private static boolean hasCheckedKeys(NodeStatus master) {
        return master.memory()
                .restored()
                .map(keys -> keys.evicted().isPresent())
                .orElse(true);
    }

    private OriginStatus checked(OriginStatus origin) {
        LastDataLossStatus loss = status.lastDataLoss();
        // No client has written yet, so an ordinary Async failover loses nothing.
        if (loss != null && !Objects.equals(loss.replicatedLossEpoch(), 0L)) {
            return origin.withWarning("The set lost data before the restore was complete: " + loss.how() + ".");
        }
        NodeStatus.Memory memory = master.orElseThrow().memory();
        return memory.restored().map(keys -> withKeys(origin, keys, memory)).orElse(origin);
    }

    private static OriginStatus withKeys(OriginStatus origin, RestoredKeys keys, NodeStatus.Memory memory) {
        long evicted = keys.evicted().orElseThrow();
        OriginStatus counted = origin.withKeys(keys.loaded() - evicted);
        if (evicted == 0) {
            return counted;
        }
        long dataMib = Math.ceilDiv(keys.bytes(), MIB);
        long limitMib = memory.budget().map(NodeStatus.MemoryBudget::limitBytes).orElse(0L) / MIB;
        return counted.withWarning(evicted + " of " + keys.loaded() + " keys were evicted, because the data takes "
                + dataMib + " MiB and maxmemory is " + memory.maxBytes() / MIB + " MiB. To keep all keys, restore into"
                + " a new set with a larger maxmemory, which needs a memory limit above "
                + MemorySizing.of(limitMib, memory.maxBytes() / MIB).limitMibFor(dataMib) + "Mi.");
    }

    private Optional<String> blocked() {
        return obstacle.or(() -> firstNode
                        .filter(Observation.Unknown.class::isInstance)
                        .map(poll -> (Observation.Unknown<NodeStatus>) poll)
                        .filter(Observation.Unknown::isLoadBlocked)
                        .map(poll -> firstName() + " cannot load the restored data: " + poll.progress()))
                .filter(_ -> !hasStarted());
    }

    private String activity(Optional<OriginStatus> origin, int percent) {
        if (origin.isPresent()) {
            return "The first node is " + (origin.get().kind() == OriginKind.ARCHIVE ? "replaying " : "loading ")
                    + origin.get().from();
        }
        String wanted = Objects.requireNonNull(set.getSpec().bootstrap()).origin();
        return "The first node is downloading " + wanted + (hasPercent() ? ": " + percent + " %" : "");
    }

    private String firstName() {
        return Names.node(set.getMetadata().getName(), RestoreContainer.ORDINAL);
    }

    private RedisReplicaSetStatus with(Optional<OriginStatus> origin, SetCondition condition) {
        return withOrigin(origin).condition(condition).build();
    }

    /// Leaves the origin of an import, which is later than any restore.
    private StatusBuilder withOrigin(Optional<OriginStatus> origin) {
        StatusBuilder next = status.toBuilder()
                .restoredTo(origin.filter(found -> found.kind() == OriginKind.ARCHIVE)
                        .map(OriginStatus::time)
                        .orElse(hasStarted() ? status.restoredTo() : null));
        return status.origin() == null || status.origin().isRestore() ? next.origin(origin.orElse(null)) : next;
    }
}
