package io.redisreplicaset.operator.backup;

import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.DataNodeStatus;
import io.redisreplicaset.operator.api.EncryptionSpec;
import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.ShardSpec;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.api.SourceStatus;
import io.redisreplicaset.operator.desired.BackupNames;
import io.redisreplicaset.operator.desired.Names;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The state machine that decides the next step of one backup.
///
/// @param set the set named in the backup's spec, if it exists
/// @param shards for a sharded set, the existing replica sets of its [ShardedBackups#members], in that order
public record BackupMachine(
        RedisReplicaSetBackup backup,
        Optional<? extends BackupSubject> set,
        List<RedisReplicaSet> shards,
        Confinement confinement,
        Instant now) {
    static final int MAX_ATTEMPTS = 3;

    /// The retry delay, long enough for a failover to finish.
    static final Duration RETRY_DELAY = Duration.ofSeconds(10);

    /// How long a backup waits for a missing replica set or master before it fails.
    static final Duration PENDING_TIMEOUT = Duration.ofMinutes(10);

    /// The label that Velero adds to every object that it restores.
    private static final String VELERO_RESTORE_LABEL = "velero.io/restore-name";

    /// Decides what to do next for this backup.
    ///
    /// @param job the state of the backup's latest Job, which takes the backup or, once it has expired, deletes its
    ///     files
    public BackupStep next(JobOutcome job) {
        return ofEarlierRun().orElseGet(() -> advance(job));
    }

    /// Handles a backup resource that has already run but lost its status, for example in a cluster restore. It
    /// must not run again, because it would store today's data under an old name.
    private Optional<BackupStep> ofEarlierRun() {
        BackupPhase phase = status().phase();
        boolean isNew = phase == null && status().attempts() == 0;
        if (!isNew && phase != BackupPhase.PENDING && phase != BackupPhase.RUNNING) {
            return Optional.empty();
        }
        return BackupResult.finalStatus(backup)
                .<BackupStep>map(recorded -> new BackupStep.Write(recorded, Optional.empty()))
                .or(() -> isRestoredWithoutResult() && status().attempts() == 0
                        ? Optional.of(fail("This backup was restored without a readable annotation "
                                + BackupResult.ANNOTATION
                                + ", and does not run again. Restore its file by store and path, or"
                                + " create a new backup"))
                        : Optional.empty());
    }

    private boolean isRestoredWithoutResult() {
        Map<String, String> labels = backup.getMetadata().getLabels();
        boolean isOfEarlierSet = labels.containsKey(Schedule.LABEL)
                && set.filter(now -> !Schedule.isOf(now, backup)).isPresent();
        return isOfEarlierSet || labels.containsKey(VELERO_RESTORE_LABEL) || BackupResult.isUnreadable(backup);
    }

    private BackupStep advance(JobOutcome job) {
        return switch (status().phase()) {
            // The phase is null for a new backup, and for a value that only a newer release knows. Start a new backup,
            // but leave one alone that has already been tried.
            case null -> status().attempts() == 0 ? begin() : new BackupStep.Rest();
            case PENDING -> status().attempts() > 0 && !hasLasted(RETRY_DELAY) ? new BackupStep.Wait() : begin();
            case RUNNING -> follow(job);
            case EXPIRING -> expire(job);
            case COMPLETED, FAILED -> new BackupStep.Rest();
        };
    }

    private BackupStep begin() {
        Optional<? extends BackupSubject> own = ownSet();
        if (own.isEmpty()) {
            return status().attempts() > 0
                    ? fail("The set was deleted")
                    : await("There is no set " + backup.getSpec().setName());
        }
        Optional<BackupStore> store = Optional.ofNullable(status().store())
                .or(() -> Optional.ofNullable(backup.getSpec().store()))
                .or(() -> Optional.ofNullable(own.get().backupPolicy()).map(BackupPolicy::store));
        if (store.isEmpty()) {
            return fail("spec.store: expected a store, here or in spec.backup of the set, got none");
        }
        Optional<String> refusal = confinement.refusal(backup.getSpec(), store.get(), set);
        if (refusal.isPresent()) {
            return fail(refusal.get());
        }
        return switch (own.get()) {
            case RedisReplicaSet single -> beginSingle(single, store.get());
            case RedisShardedSet sharded -> beginSharded(sharded, store.get());
        };
    }

    private BackupStep beginSingle(RedisReplicaSet own, BackupStore store) {
        ShardSpec shard = own.getSpec().shard();
        if (shard != null) {
            return fail("spec.setName: expected the sharded set " + shard.of() + ", got one of its shards");
        }
        RedisReplicaSetStatus ofSet = own.getStatus();
        Optional<String> node = source(ofSet);
        if (node.isEmpty()) {
            return await("The set has no serving master: " + Objects.toString(ofSet.phaseReason(), "it is new"));
        }
        if (awaitsFullSync(ofSet.source())) {
            return await("The set has not finished its first full sync from spec.source");
        }
        return running(own, status().withNextAttempt(own.getMetadata().getUid(), node.get(), store, now));
    }

    private BackupStep beginSharded(RedisShardedSet own, BackupStore store) {
        if (shards.isEmpty() || shards.size() != ShardedBackups.members(own).size()) {
            return await("The set does not serve all slots: " + own.getStatus().phaseReason());
        }
        if (!own.getStatus().migrations().isEmpty()) {
            return await("The running slot migrations have not finished");
        }
        List<String> nodes = new ArrayList<>();
        for (RedisReplicaSet shard : shards) {
            Optional<String> node = source(shard.getStatus());
            if (node.isEmpty()) {
                return await("The shard " + shard.getMetadata().getName() + " has no serving master");
            }
            nodes.add(node.get());
        }
        return running(own, status().withNextShardedAttempt(own.getMetadata().getUid(), nodes, store, now));
    }

    private BackupStep running(BackupSubject own, BackupStatus attempt) {
        BackupStatus begun = attempt.encryptedFor(EncryptionSpec.keys(own.backupPolicy()));
        return new BackupStep.Write(
                begun.in(BackupPhase.RUNNING, runningMessage(begun), now), Optional.of(Reason.BACKUP_STARTED));
    }

    /// Whether the replica set is importing from an external server and has not finished the first full sync. Until
    /// then it reports no lag. A backup taken now would be empty but count as successful, so retention could delete
    /// a useful one.
    private static boolean awaitsFullSync(@Nullable SourceStatus source) {
        return source != null
                && source.lagSeconds() == null
                && (source.state() == SourceState.CONNECTING
                        || source.state() == SourceState.COPYING
                        || source.state() == SourceState.FAILING);
    }

    /// Picks the node to back up: a synced replica, or the master if there is none. A retry prefers a different
    /// replica than last time.
    private Optional<String> source(RedisReplicaSetStatus ofSet) {
        boolean hasMaster = ofSet.failover() == null
                && ofSet.nodes().stream()
                        .anyMatch(node -> node.ready() && node.name().equals(ofSet.master()));
        if (!hasMaster) {
            return Optional.empty();
        }
        return ofSet.nodes().stream()
                .filter(node -> node.role() == NodeRole.REPLICA && node.linkStatus() == LinkStatus.UP)
                .filter(node -> node.ready() && node.intact())
                .map(DataNodeStatus::name)
                // Prefer the replica with the highest ordinal. No other replica replicates from it, and it is the least
                // likely to be elected master.
                .max(Comparator.comparing((String name) -> !name.equals(status().node())
                                && !status().shardNodes().contains(name))
                        .thenComparing(name -> name))
                .or(() -> Optional.ofNullable(ofSet.master()));
    }

    private BackupStep follow(JobOutcome job) {
        return switch (job) {
            case JobOutcome.Absent() ->
                ownSet().filter(own -> !hasLasted(BackupPolicy.timeout(own.backupPolicy())))
                        .map(own -> refusalOfJob().map(this::fail).orElseGet(() -> startSaving(own)))
                        .orElseGet(() -> retry("its Job was deleted or could not be created"));
            case JobOutcome.UnderWay(Optional<String> obstacle) ->
                updateStatus(
                        BackupPhase.RUNNING,
                        runningMessage(status())
                                + obstacle.map(why -> "; its pod does not start: " + why)
                                        .orElse(""),
                        Optional.empty());
            case JobOutcome.Refused(String why) ->
                updateStatus(
                        BackupPhase.RUNNING,
                        runningMessage(status()) + "; " + why,
                        Optional.of(Reason.RECONCILE_FAILED));
            case JobOutcome.Succeeded(String words) ->
                TransferResult.of(words)
                        .map(this::complete)
                        .orElseGet(() -> retry("its pod was deleted before the checksum was read"));
            case JobOutcome.Failed(String why) -> retry(why);
        };
    }

    /// Checks the recorded store before each Job. The set may have changed since the attempt began, and a status from
    /// the result annotation is whatever the backup's creator wrote there.
    private Optional<String> refusalOfJob() {
        return Optional.ofNullable(status().store())
                .flatMap(store -> confinement.refusal(backup.getSpec(), store, set));
    }

    private BackupStep startRemoving() {
        return refusalOfJob()
                .map(why -> notRemoved(why + ". Delete the files yourself, and then this backup"))
                .orElseGet(BackupStep.StartRemoving::new);
    }

    private BackupStep startSaving(BackupSubject own) {
        return switch (own) {
            case RedisReplicaSet single -> new BackupStep.StartSaving(single);
            case RedisShardedSet sharded when hasNodeOfEachShard() -> new BackupStep.StartSavingShards(sharded, shards);
            case RedisShardedSet _ -> retry("a shard was added or removed");
        };
    }

    private boolean hasNodeOfEachShard() {
        List<String> nodes = status().shardNodes();
        return nodes.size() == shards.size()
                && IntStream.range(0, nodes.size())
                        .allMatch(i -> Names.ordinal(shards.get(i).getMetadata().getName(), nodes.get(i))
                                .isPresent());
    }

    private BackupStep complete(TransferResult receipt) {
        String path = BackupNames.path(backup, status().attempts());
        String words = Objects.requireNonNull(status().store()).locate(path) + ", " + receipt.line();
        return new BackupStep.Write(
                status().withFile(path, receipt.bytes(), receipt.sha256()).in(BackupPhase.COMPLETED, words, now),
                Optional.of(Reason.BACKUP_COMPLETED));
    }

    private BackupStep retry(String why) {
        String words = "Attempt " + status().attempts() + " of " + MAX_ATTEMPTS + " failed: " + why;
        return status().attempts() < MAX_ATTEMPTS
                ? updateStatus(BackupPhase.PENDING, words, Optional.of(Reason.BACKUP_INTERRUPTED))
                : fail(words);
    }

    private BackupStep expire(JobOutcome job) {
        return switch (job) {
            case JobOutcome.Absent() -> status().attempts() == 0 ? new BackupStep.Forget() : startRemoving();
            case JobOutcome.UnderWay _ -> new BackupStep.Wait();
            case JobOutcome.Succeeded _ -> new BackupStep.Forget();
            // Both the upload and its cleanup have failed, usually for the same reason. Delete the backup resource
            // anyway, so that failed backups do not pile up.
            case JobOutcome.Failed _ when status().path() == null -> new BackupStep.Forget();
            // Only report the failure. Kubernetes removes the failed Job after its TTL, and the operator then retries
            // with a new one.
            case JobOutcome.Failed(String why) -> notRemoved(why);
            case JobOutcome.Refused(String why) -> notRemoved(why);
        };
    }

    private BackupStep notRemoved(String why) {
        return updateStatus(
                BackupPhase.EXPIRING,
                "The backup's files could not be removed: " + why,
                Optional.of(Reason.BACKUP_NOT_REMOVED));
    }

    private BackupStep await(String why) {
        return hasLasted(PENDING_TIMEOUT) ? fail(why) : updateStatus(BackupPhase.PENDING, why, Optional.empty());
    }

    private BackupStep fail(String why) {
        return updateStatus(BackupPhase.FAILED, why, Optional.of(Reason.BACKUP_FAILED));
    }

    private BackupStep updateStatus(BackupPhase phase, String words, Optional<Reason> reason) {
        BackupStatus next = status().in(phase, words, now);
        return next.equals(status()) ? new BackupStep.Wait() : new BackupStep.Write(next, reason);
    }

    private static String runningMessage(BackupStatus status) {
        return "Attempt " + status.attempts() + " takes a snapshot of "
                + Objects.requireNonNullElse(status.node(), "each shard");
    }

    /// Returns the backup's set, or empty if it is missing or was re-created with another UID.
    private Optional<? extends BackupSubject> ownSet() {
        String uid = status().setUid();
        return set.filter(found -> uid == null || uid.equals(found.getMetadata().getUid()));
    }

    private boolean hasLasted(Duration time) {
        return status().phaseSince()
                .filter(since -> !since.plus(time).isAfter(now))
                .isPresent();
    }

    private BackupStatus status() {
        return backup.getStatus();
    }
}
