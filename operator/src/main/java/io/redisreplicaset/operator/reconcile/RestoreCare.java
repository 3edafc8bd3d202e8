package io.redisreplicaset.operator.reconcile;

import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.BackupChoice;
import io.redisreplicaset.operator.api.ConditionStatus;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.backup.RestorePlan;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.RestoreContainer;
import io.redisreplicaset.operator.telemetry.SetReference;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;

/// Lets a new set begin with a backup, and tells how far that is.
final class RestoreCare {
    private final Cluster cluster;

    /// What the last Event said. Belongs to the thread that reconciles the set.
    private String told = "";

    RestoreCare(Cluster cluster) {
        this.cluster = cluster;
    }

    private RestorePlan plan(RedisReplicaSet set, RedisReplicaSetStatus status) {
        return RestorePlan.of(
                set, status, name -> cluster.backups().named(set.getMetadata().getNamespace(), name));
    }

    /// Why no pod is to be made yet. A first node that tries in vain what the spec no longer says makes room.
    Optional<String> obstacle(RedisReplicaSet set) {
        if (set.getStatus().rootEpoch() > 0) {
            return Optional.empty();
        }
        return switch (plan(set, set.getStatus())) {
            case RestorePlan.Waiting(String why) ->
                Optional.of(why).filter(_ -> cluster.pods().of(set).isEmpty());
            case RestorePlan.From(RestoreContainer.Source source) -> replaceUnlessFrom(set, Optional.of(source));
            case RestorePlan.Nothing() -> replaceUnlessFrom(set, Optional.empty());
        };
    }

    private Optional<String> replaceUnlessFrom(RedisReplicaSet set, Optional<RestoreContainer.Source> source) {
        firstPod(set)
                .filter(pod -> !pod.isMarkedForDeletion() && RestoreContainer.isOutdated(pod, source))
                .ifPresent(cluster.pods()::delete);
        return Optional.empty();
    }

    /// The pod as it is to be made. Any thread may ask.
    ///
    /// @throws IllegalStateException it would have to be restored, and can't be
    Pod prepare(RedisReplicaSet set, RedisReplicaSetStatus status, int ordinal, Pod pod) {
        if (ordinal != RestoreContainer.ORDINAL) {
            return pod;
        }
        return switch (plan(set, status)) {
            case RestorePlan.Nothing() -> pod;
            case RestorePlan.From(RestoreContainer.Source source) ->
                RestoreContainer.addTo(pod, source, cluster.backups().image());
            case RestorePlan.Waiting(String why) -> throw new IllegalStateException(why);
        };
    }

    /// The status with the condition `Restored`, where the set has `spec.bootstrap`. Once true it stays as it is.
    RedisReplicaSetStatus describe(RedisReplicaSet set, RedisReplicaSetStatus status) {
        Optional<SetCondition> before = status.conditions().stream()
                .filter(each -> each.type() == ConditionType.RESTORED)
                .findFirst();
        if (before.filter(condition -> condition.status() == ConditionStatus.TRUE)
                .isPresent()) {
            return status;
        }
        if (set.getSpec().bootstrap() == null) {
            return status.toBuilder().withoutCondition(ConditionType.RESTORED).build();
        }
        Progress progress = progress(set, status, set.getSpec().bootstrap().fromBackup());
        boolean isNews = !progress.words().equals(told)
                && before.filter(old -> old.message().equals(progress.words())).isEmpty();
        if (isNews) {
            told = progress.words();
            cluster.events().tell(SetReference.of(set), progress.reason(), progress.words());
        }
        return status.toBuilder()
                .condition(new SetCondition(
                        ConditionType.RESTORED,
                        ConditionStatus.of(progress.reason() == Reason.RESTORE_COMPLETED),
                        progress.reason().word(),
                        progress.words(),
                        cluster.wallClock().instant().truncatedTo(ChronoUnit.SECONDS),
                        set.getMetadata().getGeneration()))
                .build();
    }

    private record Progress(Reason reason, String words) {}

    private Progress progress(RedisReplicaSet set, RedisReplicaSetStatus status, BackupChoice choice) {
        String backup = Objects.toString(choice.name(), choice.path());
        if (!RestorePlan.isWanted(set)) {
            return new Progress(
                    Reason.RESTORE_SKIPPED,
                    backup + " is not restored: the set goes on with the volumes of an earlier one");
        }
        if (status.rootEpoch() > 0) {
            return new Progress(Reason.RESTORE_COMPLETED, "The set began with " + backup);
        }
        if (plan(set, status) instanceof RestorePlan.Waiting(String why)) {
            return new Progress(Reason.RESTORE_BLOCKED, why);
        }
        return firstPod(set)
                .flatMap(PodTrouble::of)
                .map(trouble -> new Progress(Reason.RESTORE_BLOCKED, trouble.sentence()))
                .orElseGet(() -> new Progress(Reason.RESTORE_STARTED, "The first node fetches and loads " + backup));
    }

    private Optional<Pod> firstPod(RedisReplicaSet set) {
        return cluster.pods().of(set, Names.node(set.getMetadata().getName(), RestoreContainer.ORDINAL));
    }
}
