package io.redisreplicaset.operator.reconcile.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.ArchivePolicy;
import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.api.SetStatus;
import io.redisreplicaset.operator.api.StatusBuilder;
import io.redisreplicaset.operator.archive.ArchiveHealth;
import io.redisreplicaset.operator.archive.ArchiveHealth.Poll;
import io.redisreplicaset.operator.archive.ArchiveReport;
import io.redisreplicaset.operator.archive.LossAdvice;
import io.redisreplicaset.operator.desired.ArchiverPod;
import io.redisreplicaset.operator.desired.BackupNames;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.telemetry.SetReference;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs the archiver of a set with `spec.backup.archive`, and reports on it. Confined to the reconcile thread.
public final class ArchiveReconciler<S extends HasMetadata & BackupSubject> {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

    /// While a pod is starting or being replaced.
    private static final Duration QUICK_POLL = Duration.ofSeconds(1);

    private final OperatorEnvironment env;
    private final String image;
    private final BackgroundPoll<Result> polls;
    private final BackgroundPoll<Boolean> removals;
    private Optional<ArchiveHealth> health = Optional.empty();
    private @Nullable Result applied;

    /// @param files the archive that was polled
    private record Result(ArchiveStatus files, Poll poll, Instant at) {}

    /// @param image the operator's image
    /// @param wake requests a reconcile
    public ArchiveReconciler(OperatorEnvironment env, String image, Runnable wake) {
        this.env = env;
        this.image = image;
        this.polls = new BackgroundPoll<>(env.steadyClock(), wake);
        this.removals = new BackgroundPoll<>(env.steadyClock(), wake);
    }

    /// Applies the last poll, and starts the next if it is due.
    ///
    /// @param stored the set's stored status
    /// @param sets the set itself, or the shards that may own slots; empty while it has no data to archive
    public void reconcile(S set, SetStatus stored, List<RedisReplicaSet> sets) {
        BackupPolicy policy = set.backupPolicy();
        ArchivePolicy archive = policy == null ? null : policy.archive();
        ArchiverPods pods = new ArchiverPods(env, set);
        if (policy == null || archive == null) {
            turnOff(set, stored, pods);
            return;
        }
        removals.reset();
        ArchiveStatus files = ArchiveStatus.at(policy.store(), BackupNames.archive(set.getMetadata(), policy.store()));
        apply(set, stored, archive, files);
        Optional<Instant> shownFrom = shownFrom(stored, files);
        ArchiveParent parent = ArchiveParent.of(set, stored);
        poll(files, () -> {
            // The pod is created only once the status names the archive, which is how it is later found and removed.
            if (sets.isEmpty() || stored.archive() == null || parent.isPending()) {
                return new Poll.Unavailable("the set or its archiver has not started", true);
            }
            if (sets.stream().allMatch(each -> each.getStatus().phase() == Phase.HIBERNATED)) {
                boolean _ = pods.remove();
                return new Poll.Hibernated();
            }
            Pod desired = ArchiverPod.of(set, policy, archive, sets, image);
            return pods.reconcile(
                    ArchiverPod.restoredFrom(desired, parent.path()),
                    set.nodeSpec().networkPolicy().enabled(),
                    shownFrom);
        });
    }

    /// Like [#reconcile], but leaves the pod as it is, for a set that is paused or invalid.
    public void observe(S set, SetStatus stored) {
        ArchiveStatus files = stored.archive();
        if (files == null
                || asStored(stored).filter(ArchiveHealth::isHibernated).isPresent()) {
            polls.reset();
            health = asStored(stored);
            return;
        }
        ArchivePolicy policy = Optional.ofNullable(set.backupPolicy())
                .map(BackupPolicy::archive)
                .orElse(new ArchivePolicy(null, null));
        apply(set, stored, policy, files);
        poll(files, () -> new ArchiverPods(env, set).observe(shownFrom(stored, files)));
    }

    private static Optional<Instant> shownFrom(SetStatus stored, ArchiveStatus files) {
        return Optional.ofNullable(stored.archive())
                .filter(files::isSameArchive)
                .flatMap(shown -> shown.windows().stream().findFirst())
                .map(ArchiveStatus.WindowStatus::from);
    }

    private void apply(S set, SetStatus stored, ArchivePolicy archive, ArchiveStatus files) {
        Optional<Result> result = polls.latest().filter(latest -> files.isSameArchive(latest.files));
        if (result.isPresent() && result.get().equals(applied)) {
            return;
        }
        applied = result.orElse(null);
        // A new leader keeps the stored status until its first poll.
        health = asStored(stored).filter(shown -> result.isEmpty() && files.isSameArchive(shown.status()));
        if (health.isEmpty()) {
            Poll poll = result.map(Result::poll).orElse(new Poll.Unavailable("the archiver is starting", true));
            Instant at = result.map(Result::at).orElseGet(env.wallClock()::instant);
            health = Optional.of(
                    ArchiveHealth.of(files, archive, stored.archive(), poll, at).after(stored));
            health.get().events(stored).forEach((reason, message) -> env.emit(set, reason, message));
            LossAdvice.newlyListed(stored.archive(), health.get().status())
                    .ifPresent(message -> env.emit(set, Reason.LOSS_ARCHIVED, message));
        }
        SetReference reference = SetReference.of(set);
        health.filter(latest -> !latest.isHibernated())
                .ifPresentOrElse(
                        latest -> env.metrics()
                                .updateArchive(
                                        reference,
                                        latest.isCurrent(),
                                        latest.status().currentUntil()),
                        () -> env.metrics().forgetArchive(reference));
    }

    private static Optional<ArchiveHealth> asStored(SetStatus stored) {
        return Optional.ofNullable(stored.archive())
                .flatMap(shown -> stored.condition(ConditionType.ARCHIVING)
                        .map(condition ->
                                new ArchiveHealth(shown, condition.reason(), condition.message(), Optional.empty())));
    }

    /// Keeps the status until the pod is gone, so that a new leader would still remove it. The files stay.
    private void turnOff(S set, SetStatus stored, ArchiverPods pods) {
        env.metrics().forgetArchive(SetReference.of(set));
        polls.reset();
        ArchiveStatus shown = stored.archive();
        if (shown == null) {
            removals.reset();
        }
        if (shown == null || removals.latest().orElse(false)) {
            health = Optional.empty();
            return;
        }
        health = Optional.of(
                new ArchiveHealth(shown, "ArchiveStopping", "The archiver's pod is being deleted", Optional.empty()));
        // A poll that still runs may create the pod. Its end causes a reconcile.
        if (!polls.isRunning()) {
            removals.runIfDue(() -> tryToRemove(pods), _ -> QUICK_POLL);
        }
    }

    private static boolean tryToRemove(ArchiverPods pods) {
        try {
            return pods.remove();
        } catch (KubernetesClientException refused) {
            return false;
        }
    }

    private void poll(ArchiveStatus files, Supplier<Poll> work) {
        polls.runIfDue(
                () -> new Result(files, orRefusal(work), env.wallClock().instant()),
                result -> isAboutToChange(result.poll) ? QUICK_POLL : POLL_INTERVAL);
    }

    private static Poll orRefusal(Supplier<Poll> work) {
        try {
            return work.get();
        } catch (KubernetesClientException refused) {
            return new Poll.Unavailable(Obstacle.of(refused).messageForPod("change spec.backup.resources"), false);
        }
    }

    private static boolean isAboutToChange(Poll poll) {
        return switch (poll) {
            case Poll.Reported(ArchiveReport report) ->
                report.windows().isEmpty()
                        && report.error().isEmpty()
                        && report.warning().isEmpty();
            case Poll.Unavailable unavailable -> unavailable.isExpected();
            case Poll.Hibernated() -> false;
        };
    }

    public Optional<ArchiveStatus> status() {
        return health.map(ArchiveHealth::status);
    }

    public Optional<SetCondition> condition(S set) {
        return health.map(latest ->
                latest.condition(env.wallClock().instant(), set.getMetadata().getGeneration()));
    }

    /// Returns the status with `archive` and the `Archiving` condition, or without them.
    public RedisReplicaSetStatus describe(S set, RedisReplicaSetStatus status) {
        StatusBuilder next = status.toBuilder().archive(status().orElse(null));
        return condition(set)
                .map(next::condition)
                .orElseGet(() -> next.withoutCondition(ConditionType.ARCHIVING))
                .build();
    }

    /// Returns when the next poll is due, but no later than `latest`.
    public Instant nextReconcileAt(Instant latest) {
        return polls.nextReconcileAt(health.isEmpty() ? latest : removals.nextReconcileAt(latest));
    }
}
