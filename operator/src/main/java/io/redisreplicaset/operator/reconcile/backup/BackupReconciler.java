package io.redisreplicaset.operator.reconcile.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupSpec;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.backup.BackupMachine;
import io.redisreplicaset.operator.backup.BackupResult;
import io.redisreplicaset.operator.backup.BackupStep;
import io.redisreplicaset.operator.backup.Confinement;
import io.redisreplicaset.operator.backup.JobOutcome;
import io.redisreplicaset.operator.backup.ShardedBackups;
import io.redisreplicaset.operator.desired.BackupJobs;
import io.redisreplicaset.operator.desired.BackupNames;
import io.redisreplicaset.operator.desired.ShardSets;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.reconcile.kube.ApiErrors;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.kube.StatusWriter;
import io.redisreplicaset.operator.reconcile.pod.PodSecurityIds;
import io.redisreplicaset.operator.telemetry.SetReference;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Advances one backup by one step per reconcile. The backup, its replica set and its Job are read uncached, and only
/// while it is in progress, so only the backups themselves need a watch.
@ControllerConfiguration(
        name = "redisreplicasetbackup",
        // Reconcile on status changes too: the retention policy expires a backup by a status update, which does not
        // change `metadata.generation`.
        generationAwareEventProcessing = false)
public final class BackupReconciler implements Reconciler<RedisReplicaSetBackup> {
    private static final Duration FAST_POLL = Duration.ofSeconds(1);

    /// The poll interval for a long-running backup. It applies once the backup has spent this long in one phase.
    private static final Duration SLOW_POLL = Duration.ofSeconds(15);

    private final OperatorEnvironment env;
    private final StatusWriter<BackupSpec, BackupStatus, RedisReplicaSetBackup> statuses;
    private final String image;
    private final Confinement confinement;
    private final BooleanSupplier leads;

    /// @param image the operator's image, which the Jobs run
    /// @param leads false while this process is a standby
    public BackupReconciler(OperatorEnvironment env, String image, Confinement confinement, BooleanSupplier leads) {
        this.confinement = confinement;
        this.leads = leads;
        this.env = env;
        this.statuses = new StatusWriter<>(env, RedisReplicaSetBackup::new, BackupStatus.class);
        this.image = image;
    }

    @Override
    public UpdateControl<RedisReplicaSetBackup> reconcile(
            RedisReplicaSetBackup cached, Context<RedisReplicaSetBackup> context) {
        boolean hasEnded = BackupResult.isFinal(cached.getStatus());
        if (hasEnded && BackupResult.missing(cached, cached.getStatus()).isEmpty()) {
            return UpdateControl.noUpdate();
        }
        if (!leads.getAsBoolean()) {
            return UpdateControl.<RedisReplicaSetBackup>noUpdate().rescheduleAfter(hasEnded ? SLOW_POLL : FAST_POLL);
        }
        if (hasEnded) {
            recordResult(cached, cached.getStatus());
            return UpdateControl.noUpdate();
        }
        RedisReplicaSetBackup backup = env.client().resource(cached).get();
        if (backup == null || backup.isMarkedForDeletion() || !step(statuses.complete(backup))) {
            return UpdateControl.noUpdate();
        }
        Instant now = env.wallClock().instant();
        boolean isYoung =
                backup.getStatus().phaseSince().orElse(now).plus(SLOW_POLL).isAfter(now);
        return UpdateControl.<RedisReplicaSetBackup>noUpdate().rescheduleAfter(isYoung ? FAST_POLL : SLOW_POLL);
    }

    /// Advances the backup by one step, and returns whether another reconcile is needed.
    private boolean step(RedisReplicaSetBackup backup) {
        Optional<BackupSubject> set = named(RedisReplicaSet.class, backup).or(() -> shardedSet(backup));
        List<RedisReplicaSet> shards = set.orElse(null) instanceof RedisShardedSet parent ? members(parent) : List.of();
        BackupStep step = new BackupMachine(
                        backup, set, shards, confinement, env.wallClock().instant())
                .next(outcome(backup));
        switch (step) {
            case BackupStep.Rest(), BackupStep.Wait() -> {}
            case BackupStep.Write(BackupStatus status, Optional<Reason> reason) -> {
                if (statuses.replace(tryToRecordResult(backup, status), status).isPresent()) {
                    env.metrics().wrote("backup");
                    reason.ifPresent(why -> env.events().emit(SetReference.of(backup), why, status.message()));
                }
            }
            case BackupStep.StartSaving(RedisReplicaSet own) -> create(BackupJobs.saving(backup, own, image));
            case BackupStep.StartSavingShards(RedisShardedSet own, List<RedisReplicaSet> members) ->
                create(BackupJobs.savingShards(backup, own, members, image));
            case BackupStep.StartRemoving() -> create(BackupJobs.removing(backup, set, image));
            case BackupStep.Forget() -> {
                env.client().resource(backup).delete();
                env.metrics().wrote("backup");
                String words = backup.getMetadata().getName() + " is removed";
                env.events()
                        .emit(
                                set.map(SetReference::of).orElseGet(() -> SetReference.of(backup)),
                                Reason.BACKUP_REMOVED,
                                words);
            }
        }
        return !(step instanceof BackupStep.Rest);
    }

    private <S extends HasMetadata & BackupSubject> Optional<BackupSubject> named(
            Class<S> kind, RedisReplicaSetBackup backup) {
        return Optional.ofNullable(env.client()
                .resources(kind)
                .inNamespace(backup.getMetadata().getNamespace())
                .withName(backup.getSpec().setName())
                .get());
    }

    /// An upgraded installation may lack the permissions for sharded sets, and then has none.
    private Optional<BackupSubject> shardedSet(RedisReplicaSetBackup backup) {
        try {
            return named(RedisShardedSet.class, backup);
        } catch (KubernetesClientException refused) {
            if (refused.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw refused;
            }
            return Optional.empty();
        }
    }

    private List<RedisReplicaSet> members(RedisShardedSet parent) {
        var sets = env.client()
                .resources(RedisReplicaSet.class)
                .inNamespace(parent.getMetadata().getNamespace());
        return ShardedBackups.members(parent).stream()
                .map(index -> sets.withName(ShardSets.name(parent, index)).get())
                .filter(Objects::nonNull)
                .toList();
    }

    /// Saves the backup's result in an annotation before the status marks the backup as completed. An API error is
    /// ignored so that the status is still written; the next reconcile retries and reports it.
    private RedisReplicaSetBackup tryToRecordResult(RedisReplicaSetBackup backup, BackupStatus status) {
        try {
            return recordResult(backup, status);
        } catch (KubernetesClientException refused) {
            return backup;
        }
    }

    /// Saves the backup's result in an annotation. A resourceVersion conflict is ignored, because the newer version
    /// triggers another reconcile.
    private RedisReplicaSetBackup recordResult(RedisReplicaSetBackup backup, BackupStatus status) {
        Optional<String> result = BackupResult.missing(backup, status);
        if (result.isEmpty()) {
            return backup;
        }
        Map<String, Object> metadata = Map.of(
                "resourceVersion", backup.getMetadata().getResourceVersion(),
                "annotations", Map.of(BackupResult.ANNOTATION, result.get()));
        try {
            RedisReplicaSetBackup patched = env.patch(backup, Map.of("metadata", metadata));
            env.metrics().wrote("backup");
            return patched;
        } catch (KubernetesClientException refused) {
            if (!ApiErrors.isStale(refused)) {
                throw refused;
            }
            return backup;
        }
    }

    private JobOutcome outcome(RedisReplicaSetBackup backup) {
        String namespace = backup.getMetadata().getNamespace();
        String name = BackupNames.job(backup);
        // Read the Job before its pods: if the Job has finished, the pod status read afterwards is final too.
        Job job = env.client()
                .batch()
                .v1()
                .jobs()
                .inNamespace(namespace)
                .withName(name)
                .get();
        List<Pod> pods = job == null ? List.of() : env.list(backup, Pod.class, Map.of(BackupJobs.JOB_LABEL, name));
        Optional<String> refusal = job != null && pods.isEmpty() ? refusalOfPod(backup, job) : Optional.empty();
        return JobOutcome.of(job, pods, refusal);
    }

    private Optional<String> refusalOfPod(RedisReplicaSetBackup backup, Job job) {
        // Neither a backup's spec nor a Job's template can be changed. A deleted Job is created again.
        String resize = backup.getSpec().resources() == null
                ? "change spec.backup.resources of the set and delete the Job "
                        + job.getMetadata().getName()
                : "create another backup with other spec.resources";
        return PodRefusal.of(env.client(), job, resize);
    }

    private void create(Job job) {
        env.writeUnlessConflict(
                "job",
                () -> env.client()
                        .resource(PodSecurityIds.fitted(env.client(), job))
                        .create());
    }

    @Override
    public ErrorStatusUpdateControl<RedisReplicaSetBackup> updateErrorStatus(
            RedisReplicaSetBackup backup, Context<RedisReplicaSetBackup> context, Exception failure) {
        String message = Obstacle.of(failure).message();
        env.events().emit(SetReference.of(backup), Reason.RECONCILE_FAILED, message);
        if (backup.getStatus().phase() == BackupPhase.RUNNING
                && !message.equals(backup.getStatus().message())) {
            // Show the error in the backup's status until the next successful reconcile overwrites it.
            statuses.replace(
                    backup,
                    statuses.complete(backup)
                            .getStatus()
                            .in(BackupPhase.RUNNING, message, env.wallClock().instant()));
        }
        return ErrorStatusUpdateControl.defaultErrorProcessing();
    }
}
