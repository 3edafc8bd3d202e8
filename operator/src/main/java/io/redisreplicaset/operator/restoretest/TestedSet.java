package io.redisreplicaset.operator.restoretest;

import io.redisreplicaset.operator.api.AnnotationsStatus;
import io.redisreplicaset.operator.api.ArchiveChoice;
import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.BackupPhase;
import io.redisreplicaset.operator.api.BackupPolicy;
import io.redisreplicaset.operator.api.BackupStatus;
import io.redisreplicaset.operator.api.BackupSubject;
import io.redisreplicaset.operator.api.Bounds;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisReplicaSetBackup;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.RestoreTestRun;
import io.redisreplicaset.operator.api.RestoreTestRun.Target;
import io.redisreplicaset.operator.api.RestoreTestSpec;
import io.redisreplicaset.operator.api.SetStatus;
import io.redisreplicaset.operator.backup.BackupResult;
import io.redisreplicaset.operator.backup.ShardedBackups;
import io.redisreplicaset.operator.desired.BackupNames;
import io.redisreplicaset.operator.desired.Names;
import io.redisreplicaset.operator.desired.RestoreContainer;
import io.redisreplicaset.operator.desired.ShardSets;
import io.redisreplicaset.operator.text.Digests;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A set with `spec.backup.restoreTest`, and what can be restored of it.
///
/// Only the set's own store is read, with its own credentials. A backup's creator therefore cannot choose the store or
/// the ServiceAccount of a test, whether or not backups are confined.
///
/// @param stored the set's stored status
/// @param backups all backup resources that name the set
public record TestedSet(
        BackupSubject set,
        BackupPolicy policy,
        RestoreTestSpec spec,
        SetStatus stored,
        List<RedisReplicaSetBackup> backups) {
    /// Each new value requests one test. The operator leaves it in place.
    public static final String ANNOTATION = RedisReplicaSet.GROUP + "/restore-test";

    /// Empty without `spec.backup.restoreTest`.
    public static Optional<TestedSet> of(BackupSubject set, SetStatus stored, List<RedisReplicaSetBackup> backups) {
        return Optional.ofNullable(set.backupPolicy())
                .flatMap(policy -> Optional.ofNullable(policy.restoreTest())
                        .map(spec -> new TestedSet(set, policy, spec, stored, backups)));
    }

    /// The hash of the annotation's value.
    Optional<String> request() {
        return Optional.ofNullable(set.getMetadata().getAnnotations())
                .map(all -> all.get(ANNOTATION))
                .filter(value -> !value.isBlank())
                .map(value -> Digests.sha256(value).substring(0, AnnotationsStatus.HASH_CHARS));
    }

    boolean isSharded() {
        return set instanceof RedisShardedSet;
    }

    /// The shards that may own slots now.
    List<Integer> shards() {
        return set instanceof RedisShardedSet sharded ? ShardedBackups.members(sharded) : List.of(0);
    }

    /// A test that would begin now; empty while there is nothing to restore.
    Optional<RestoreTestRun> newRun(Instant now) {
        Optional<RestoreTestRun> run = switch (spec.sourceIn(policy)) {
            case BACKUP ->
                restorableBackups()
                        .max(Comparator.comparing(backup -> backup.getStatus().startedAt()))
                        .map(backup -> run(target(backup), shardsOf(backup.getStatus()), now));
            case ARCHIVE -> archiveEnd().map(_ -> run(new Target(null, archiveLocation(), null), shards(), now));
        };
        return run.filter(found -> !found.remainingShards().isEmpty());
    }

    private static RestoreTestRun run(Target target, List<Integer> shards, Instant now) {
        return new RestoreTestRun(now, target, null, shards, null, "", now);
    }

    /// Leaves out a backup whose creator has supplied its result, which may name any file.
    private Stream<RedisReplicaSetBackup> restorableBackups() {
        return backups.stream().filter(backup -> {
            BackupStatus status = backup.getStatus();
            return status.phase() == BackupPhase.COMPLETED
                    && !BackupResult.isRestored(backup)
                    && set.getMetadata().getUid().equals(status.setUid())
                    && status.startedAt() != null
                    && status.path() != null
                    && status.store() != null
                    && status.store()
                            .locate(status.path())
                            .equals(policy.store().locate(status.path()));
        });
    }

    private Target target(RedisReplicaSetBackup backup) {
        BackupStatus status = backup.getStatus();
        String location = policy.store().locate(Objects.requireNonNull(status.path()));
        return new Target(backup.getMetadata().getName(), location, status.startedAt());
    }

    /// The backup may have other shards than the set has now.
    private List<Integer> shardsOf(BackupStatus backup) {
        if (!(set instanceof RedisShardedSet sharded)) {
            return shards();
        }
        return IntStream.range(0, Bounds.MAX_SHARDS)
                .filter(index -> backup.shardNodes().stream()
                        .anyMatch(node -> Names.ordinal(ShardSets.name(sharded, index), node)
                                .isPresent()))
                .boxed()
                .toList();
    }

    private String archivePath() {
        return BackupNames.archive(set.getMetadata(), policy.store());
    }

    private String archiveLocation() {
        return policy.store().locate(archivePath());
    }

    private Optional<ArchiveStatus> archive() {
        return Optional.ofNullable(stored.archive())
                .filter(shown -> policy.archive() != null && shown.location().equals(archiveLocation()));
    }

    Optional<Instant> archiveEnd() {
        return archive().flatMap(ArchiveStatus::end);
    }

    private Optional<BackupStatus> backup(Target target) {
        return restorableBackups()
                .filter(backup -> target(backup).equals(target))
                .map(RedisReplicaSetBackup::getStatus)
                .findFirst();
    }

    /// Why the target is no longer meant to be restorable, if so. A point that was lost by damage is still meant to be.
    Optional<String> withdrawal(Target target, Instant now) {
        if (target.backup() != null) {
            return backup(target).isPresent()
                    ? Optional.empty()
                    : Optional.of("the backup was deleted, or spec.backup.store has changed");
        }
        if (policy.archive() == null || !target.location().equals(archiveLocation())) {
            return Optional.of("archiving was turned off, or spec.backup.store has changed");
        }
        Instant point = target.time();
        boolean hasExpired = point != null
                && point.plus(policy.archive().retention()).isBefore(now)
                && archive().stream()
                        .flatMap(shown -> shown.windows().stream().limit(1))
                        .anyMatch(oldest -> oldest.from().isAfter(point));
        return hasExpired ? Optional.of("retention has removed that point") : Optional.empty();
    }

    /// The shards whose Jobs should exist.
    public List<Integer> runningShards(RestoreTestRun run) {
        return run.target().time() == null
                ? List.of()
                : run.remainingShards().stream().limit(spec.maxJobs()).toList();
    }

    /// What a shard's Job downloads; empty if the backup is gone, or no point is chosen yet.
    public Optional<RestoreContainer.Source> source(Target target, int shard) {
        Optional<Integer> index = Optional.of(shard).filter(_ -> isSharded());
        Optional<RestoreContainer.Source> source = target.backup() == null
                ? Optional.ofNullable(target.time())
                        .map(point -> new ArchiveChoice(policy.store(), archivePath(), null).at(point))
                        .map(choice -> RestoreContainer.Source.of(choice, index))
                : backup(target)
                        .map(backup -> new RestoreContainer.Source(
                                policy.store(),
                                Objects.requireNonNull(backup.path()),
                                Optional.ofNullable(backup.sha256()),
                                index));
        return source.map(found -> found.with(spec.decryption()));
    }
}
