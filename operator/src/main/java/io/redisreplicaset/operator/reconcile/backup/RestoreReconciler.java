package io.redisreplicaset.operator.reconcile.backup;

import io.fabric8.kubernetes.api.model.Pod;
import io.redisreplicaset.operator.api.BootstrapSpec;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.archive.ArchiveReport;
import io.redisreplicaset.operator.archive.RestoredPoint;
import io.redisreplicaset.operator.backup.RestorePlan;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.RestoreContainer;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.pod.PodFailureReason;
import io.redisreplicaset.operator.reconcile.pod.SetPods;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Bootstraps a new replica set from a backup, and reports the restore's progress.
public final class RestoreReconciler {
    private static final Duration PROGRESS_POLL = Duration.ofSeconds(1);

    /// Each step of the progress costs a status write and an Event.
    private static final int PERCENT_STEP = 10;

    private final OperatorEnvironment env;
    private final SetPods setPods;
    private final Backups backupCache;
    private final BackgroundPoll<Integer> percent;

    /// The message of the last Event. Confined to the reconcile thread.
    private String lastMessage = "";

    public RestoreReconciler(OperatorEnvironment env, SetPods setPods, Backups backupCache, Runnable wake) {
        this.env = env;
        this.percent = new BackgroundPoll<>(env.steadyClock(), wake);
        this.setPods = setPods;
        this.backupCache = backupCache;
    }

    private RestorePlan plan(RedisReplicaSet set, RedisReplicaSetStatus status) {
        return RestorePlan.of(
                set, status, name -> backupCache.named(set.getMetadata().getNamespace(), name));
    }

    /// Returns why the backup to restore is not available yet, in which case no pod may be created. Also deletes
    /// the first pod if it is restoring a backup that the spec no longer names.
    public Optional<String> obstacle(RedisReplicaSet set) {
        if (set.getStatus().rootEpoch() > 0) {
            return Optional.empty();
        }
        return switch (plan(set, set.getStatus())) {
            case RestorePlan.Waiting(String why) ->
                Optional.of(why).filter(_ -> setPods.of(set).isEmpty());
            case RestorePlan.From(RestoreContainer.Source source) -> replaceUnlessFrom(set, Optional.of(source));
            case RestorePlan.Nothing() -> replaceUnlessFrom(set, Optional.empty());
        };
    }

    private Optional<String> replaceUnlessFrom(RedisReplicaSet set, Optional<RestoreContainer.Source> source) {
        firstPod(set)
                .filter(pod -> !pod.isMarkedForDeletion() && RestoreContainer.isOutdated(pod, source))
                .ifPresent(setPods::delete);
        return Optional.empty();
    }

    /// Adds the restore init container to the pod if it needs one. Thread-safe.
    ///
    /// @throws IllegalStateException if the pod needs a restore but the backup is unavailable
    public Pod prepare(RedisReplicaSet set, RedisReplicaSetStatus status, int ordinal, Pod pod) {
        if (ordinal != RestoreContainer.ORDINAL) {
            return pod;
        }
        return switch (plan(set, status)) {
            case RestorePlan.Nothing() -> pod;
            case RestorePlan.From(RestoreContainer.Source source) ->
                RestoreContainer.addTo(pod, source, backupCache.image());
            case RestorePlan.Waiting(String why) -> throw new IllegalStateException(why);
        };
    }

    /// Returns the status with the `Restored` condition if `spec.bootstrap` is set. Once true, the condition never
    /// changes.
    public RedisReplicaSetStatus describe(RedisReplicaSet set, RedisReplicaSetStatus status) {
        Optional<SetCondition> before = status.condition(ConditionType.RESTORED);
        if (status.holds(ConditionType.RESTORED) || set.getSpec().bootstrap() == null) {
            percent.reset();
        }
        if (status.holds(ConditionType.RESTORED)) {
            return status;
        }
        if (set.getSpec().bootstrap() == null) {
            return status.toBuilder().withoutCondition(ConditionType.RESTORED).build();
        }
        Instant restoredTo = firstPod(set)
                .flatMap(RestoreContainer::result)
                .flatMap(RestoredPoint::parse)
                .orElse(status.restoredTo());
        Progress progress = progress(set, status, set.getSpec().bootstrap(), restoredTo);
        if (progress.reason() != Reason.RESTORE_STARTED || restoredTo != null) {
            percent.reset();
        }
        boolean isNew = !progress.words().equals(lastMessage)
                && before.filter(old -> old.message().equals(progress.words())).isEmpty();
        if (isNew) {
            lastMessage = progress.words();
            env.emit(set, progress.reason(), progress.words());
        }
        return status.toBuilder()
                .restoredTo(restoredTo)
                .condition(RestorePlan.condition(
                        set,
                        progress.reason(),
                        progress.words(),
                        env.wallClock().instant()))
                .build();
    }

    private record Progress(Reason reason, String words) {}

    private Progress progress(
            RedisReplicaSet set, RedisReplicaSetStatus status, BootstrapSpec bootstrap, @Nullable Instant restoredTo) {
        String backup = RestorePlan.origin(bootstrap, restoredTo);
        if (!RestorePlan.isWanted(set)) {
            return new Progress(
                    Reason.RESTORE_SKIPPED,
                    backup + " is not restored: the set uses the retained PVCs of an earlier set instead");
        }
        if (status.rootEpoch() > 0) {
            return new Progress(Reason.RESTORE_COMPLETED, "The set was restored from " + backup);
        }
        if (plan(set, status) instanceof RestorePlan.Waiting(String why)) {
            return new Progress(Reason.RESTORE_BLOCKED, why);
        }
        return firstPod(set)
                .flatMap(PodFailureReason::of)
                .map(failure -> new Progress(Reason.RESTORE_BLOCKED, failure.sentence()))
                .orElseGet(() -> new Progress(
                        Reason.RESTORE_STARTED, "The first node is " + activity(set, bootstrap, restoredTo, backup)));
    }

    private String activity(RedisReplicaSet set, BootstrapSpec bootstrap, @Nullable Instant restoredTo, String backup) {
        if (bootstrap.fromArchive() == null) {
            return "downloading and loading " + backup;
        }
        if (restoredTo != null) {
            return "replaying " + backup;
        }
        int known = percent.latest().orElse(0);
        Optional<String> address = firstPod(set).flatMap(PodPolls::address);
        percent.runIfDue(() -> address.flatMap(RestoreReconciler::pollPercent).orElse(known), _ -> PROGRESS_POLL);
        return "downloading " + backup + ": " + known / PERCENT_STEP * PERCENT_STEP + " %";
    }

    private static Optional<Integer> pollPercent(String address) {
        try {
            return Optional.of(PodPolls.get(address, ArchiveReport.PROGRESS_PATH))
                    .filter(text -> text.matches("\\d{1,2}"))
                    .map(Integer::valueOf);
        } catch (IOException notServing) {
            return Optional.empty();
        }
    }

    /// Returns when the progress is next polled, but no later than `latest`.
    public Instant nextReconcileAt(Instant latest) {
        return percent.nextReconcileAt(latest);
    }

    private Optional<Pod> firstPod(RedisReplicaSet set) {
        return setPods.of(set, Names.node(set.getMetadata().getName(), RestoreContainer.ORDINAL));
    }
}
