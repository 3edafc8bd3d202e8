package io.redisreplicaset.operator.reconcile.sharded;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.ExternalStatus;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.RedisShardedSetSpec;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import io.redisreplicaset.operator.archive.LossAdvice;
import io.redisreplicaset.operator.backup.ShardedBackups;
import io.redisreplicaset.operator.desired.Annotations;
import io.redisreplicaset.operator.failure.Obstacle;
import io.redisreplicaset.operator.failure.ObstacleException;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.page.SetJournal;
import io.redisreplicaset.operator.reconcile.backup.ArchiveReconciler;
import io.redisreplicaset.operator.reconcile.backup.BackupScheduleReconciler;
import io.redisreplicaset.operator.reconcile.backup.RestoreTestReconciler;
import io.redisreplicaset.operator.reconcile.backup.RestoreTestReconciler.Member;
import io.redisreplicaset.operator.reconcile.kube.OperatorEnvironment;
import io.redisreplicaset.operator.reconcile.kube.SetStore;
import io.redisreplicaset.operator.reconcile.secret.NamedSecrets;
import io.redisreplicaset.operator.shardcoordinator.RuntimeShard;
import io.redisreplicaset.operator.shardcoordinator.ShardedSetRuntime;
import io.redisreplicaset.operator.sharding.ShardingIntent;
import io.redisreplicaset.operator.source.SourceAccess;
import io.redisreplicaset.operator.topology.model.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Connects the coordinator of one sharded set to Kubernetes.
final class KubernetesShardedRuntime implements ShardedSetRuntime {
    /// The longest delay before a failed write of a backup is retried, or an overdue backup is reported.
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    private final ShardedContext cluster;
    private final OperatorEnvironment env;
    private final SharedObjects shared;
    private final BackupScheduleReconciler<RedisShardedSet> backups;
    private final SetStore<RedisShardedSetSpec, RedisShardedSetStatus, RedisShardedSet> store;
    private final ArchiveReconciler<RedisShardedSet> archive;
    private final RestoreTestReconciler<RedisShardedSet> restoreTests;
    private final SetJournal journal = new SetJournal();
    private Optional<Refusal> refusal = Optional.empty();
    private List<Obstacle> backupFailures = List.of();

    KubernetesShardedRuntime(RedisShardedSet set, ShardedContext cluster, SharedObjects shared, Runnable wake) {

        this.cluster = cluster;
        this.env = cluster.env();
        this.shared = shared;
        this.backups = new BackupScheduleReconciler<>(env, cluster.backups());
        this.archive = new ArchiveReconciler<>(env, cluster.operatorImage(), wake);
        this.restoreTests = new RestoreTestReconciler<>(env, cluster.operatorImage(), wake);
        this.store = new SetStore<>(env, set, RedisShardedSet::new, RedisShardedSetStatus.class);
    }

    /// Returns the latest resource. A cached one with another resourceVersion may be newer or older than the last
    /// write, so the API server decides.
    RedisShardedSet refresh(RedisShardedSet cached) {
        String version = resource().getMetadata().getResourceVersion();
        return version.equals(cached.getMetadata().getResourceVersion()) ? resource() : store.read();
    }

    /// Sets or clears the refusal that every status shows, and that stops changes to the shards.
    void refuse(Optional<Refusal> latest) {
        if (!latest.equals(refusal)) {
            latest.filter(Refusal::isInvalid)
                    .ifPresent(why ->
                            emit(Action.emit(Reason.SPEC_REJECTED, why.finding().message())));
        }
        refusal = latest;
    }

    /// Creates and expires backups, unless the set is paused or invalid. Returns when to call it again.
    Instant scheduleBackups(RedisShardedSet set, boolean isValid) {
        backupFailures = List.of();
        Duration wait = isValid && !set.getSpec().template().paused()
                ? backups.reconcile(set, MAX_WAIT, latest -> backupFailures = latest)
                : MAX_WAIT;
        return env.steadyClock().instant().plus(wait);
    }

    /// Runs the archiver, or only polls it if the set is paused or invalid. Returns when to call it again, by `latest`.
    Instant superviseArchiver(RedisShardedSet set, boolean isValid, Instant latest) {
        if (!isValid || set.getSpec().template().paused()) {
            archive.observe(set, set.getStatus());
            return archive.nextReconcileAt(latest);
        }
        Map<Integer, RedisReplicaSet> shards = cluster.shards().of(set);
        List<RedisReplicaSet> members = ShardedBackups.members(set).stream()
                .flatMap(index -> Stream.ofNullable(shards.get(index)))
                .toList();
        archive.reconcile(set, set.getStatus(), members);
        return archive.nextReconcileAt(latest);
    }

    /// Advances the restore test, unless the set is paused or invalid. Returns when to call it again, by `latest`.
    Instant testRestores(boolean isValid, Instant latest) {
        RedisShardedSet set = resource();
        if (!isValid || set.getSpec().template().paused()) {
            restoreTests.observe(set, set.getStatus(), backups.backupsOf(set));
            return latest;
        }
        Map<Integer, Member> members = new TreeMap<>();
        shards().forEach(shard -> members.put(shard.index(), new Member(shard.resource(), shard.monitor())));
        restoreTests.reconcile(set, set.getStatus(), backups.backupsOf(set), members);
        if (!Objects.equals(restoreTests.status(), set.getStatus().restoreTest())) {
            boolean _ = saveStatus(set, set.getStatus().withRestoreTest(restoreTests.status()));
        }
        return restoreTests.nextReconcileAt(latest);
    }

    /// Stores the external Service's addresses in the status, from which the coordinator takes them.
    ///
    /// @return whether they have changed
    boolean recordExternalAddresses() {
        ExternalStatus latest = new ExternalAccess(cluster).status(resource()).orElse(null);
        RedisShardedSet read = resource();
        if (Objects.equals(latest, read.getStatus().external())) {
            return false;
        }
        boolean _ = saveStatus(read, read.getStatus().withExternal(latest));
        return true;
    }

    SetJournal journal() {
        return journal;
    }

    @Override
    public RedisShardedSet resource() {
        return store.latest();
    }

    @Override
    public List<RuntimeShard> shards() {
        return cluster.shards().of(resource()).entrySet().stream()
                .map(shard -> cluster.observer().apply(shard.getKey(), shard.getValue()))
                .toList();
    }

    @Override
    public List<String> linkPasswords() {
        return shared.linkPassword().stream().toList();
    }

    @Override
    public List<Obstacle> failures() {
        return Stream.of(
                        shared.failures(),
                        backupFailures,
                        restoreTests.obstacles(),
                        ExternalAccess.obstacles(resource()))
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public ShardingIntent intent(ShardingIntent fromSpec) {
        return ShardedBackups.intent(ExternalAccess.intent(fromSpec, resource()), backups.backupsOf(resource()));
    }

    @Override
    public List<SetCondition> conditions() {
        return Stream.of(backups.condition(resource()), archive.condition(resource()), restoreTests.condition())
                .flatMap(Optional::stream)
                .toList();
    }

    @Override
    public Optional<ArchiveStatus> archive() {
        return archive.status();
    }

    @Override
    public boolean saveStatus(RedisShardedSet read, RedisShardedSetStatus status) {
        Instant now = env.wallClock().instant();
        RedisShardedSetStatus next =
                refusal.map(why -> why.describe(status, read, now)).orElseGet(() -> LossAdvice.inStatus(status));
        try {
            if (next.equals(read.getStatus()) || store.replace(read, next).isPresent()) {
                return true;
            }
        } catch (KubernetesClientException refused) {
            emit(Action.emit(Reason.RECONCILE_FAILED, "cannot write the status: " + PlainReason.of(refused)));
            throw refused;
        }
        store.read();
        return false;
    }

    /// Offers the status again if an outdated CRD has left parts of it out.
    void retryWithheldStatus() {
        store.update(UnaryOperator.identity());
    }

    @Override
    public void createShard(int index) {
        requireValidSpec();
        cluster.shards().create(resource(), index);
    }

    @Override
    public void updateShard(int index, RedisReplicaSet desired) {
        // Pausing must always work, and a paused shard acts on no other field.
        if (!desired.getSpec().paused()) {
            requireValidSpec();
        }
        cluster.shards().update(resource(), index, desired);
    }

    private void requireValidSpec() {
        if (refusal.isPresent()) {
            throw new ObstacleException(
                    new Obstacle(Obstacle.Cause.OBJECT_INVALID, "the spec is invalid: see the condition Accepted"));
        }
    }

    @Override
    public void annotateShard(int index, String key, Optional<String> value) {
        Optional.ofNullable(cluster.shards().of(resource()).get(index))
                .ifPresent(shard -> cluster.shards().annotate(shard, key, value.orElse(null)));
    }

    @Override
    public void deleteShard(int index, String uid) {
        cluster.shards().delete(resource(), index, uid);
    }

    @Override
    public Optional<SourceAccess.Entry> secret(AuthSpec.SecretRef reference) {
        return new NamedSecrets(env.client(), env.metrics()).entry(resource(), reference.name(), reference.key());
    }

    @Override
    public void removeAnnotation(RedisShardedSet read, String annotation) {
        if (!Annotations.get(read, annotation).equals(Annotations.get(resource(), annotation))) {
            return;
        }
        String version = resource().getMetadata().getResourceVersion();
        var metadata = Map.of("resourceVersion", version, "annotations", Collections.singletonMap(annotation, null));
        env.writeUnlessConflict("annotation", () -> env.patch(resource(), Map.of("metadata", metadata)));
        store.read();
    }

    @Override
    public void emit(Action.Emit event) {
        env.emit(resource(), event.reason(), event.message());
        journal.add(event, env.wallClock().instant());
    }
}
