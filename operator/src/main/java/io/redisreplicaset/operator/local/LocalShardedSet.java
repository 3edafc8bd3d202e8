package io.redisreplicaset.operator.local;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.redisreplicaset.operator.api.AuthSpec;
import io.redisreplicaset.operator.api.Bounds;
import io.redisreplicaset.operator.api.Phase;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.desired.Annotations;
import io.redisreplicaset.operator.desired.NodeSecret;
import io.redisreplicaset.operator.desired.ShardSets;
import io.redisreplicaset.operator.failure.PlainReason;
import io.redisreplicaset.operator.page.DashboardShardedSet;
import io.redisreplicaset.operator.page.SetJournal;
import io.redisreplicaset.operator.shardcoordinator.RuntimeShard;
import io.redisreplicaset.operator.shardcoordinator.ShardedSetRuntime;
import io.redisreplicaset.operator.sharding.ShardingState;
import io.redisreplicaset.operator.source.SourceAccess;
import io.redisreplicaset.operator.topology.model.Action;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;

/// The runtime for a sharded set whose shards are local replica sets. A shard exists as long as its directory does.
/// Thread-safe.
final class LocalShardedSet implements ShardedSetRuntime {
    private final LocalWorkload.Context context;
    private final Runnable wake;
    private final JsonFile<RedisShardedSetStatus> file;
    private final Map<Integer, LocalShard> shards = new ConcurrentSkipListMap<>();
    private final SetJournal journal = new SetJournal();

    /// It is not stored, because no data node outlives this process.
    private final String linkPassword = NodeSecret.generate(new SecureRandom());

    private volatile RedisShardedSet set;
    private volatile RedisShardedSetStatus status;

    /// @throws LocalRunException if the stored status is unusable
    LocalShardedSet(LocalWorkload.Context context, RedisShardedSet set, Runnable wake) throws LocalRunException {
        this.context = context;
        this.set = set;
        this.wake = wake;
        LocalDirectory directory = context.directory();
        directory.requireAbsent(directory.stateFile(), HasMetadata.getKind(RedisReplicaSet.class));
        file = new JsonFile<>(directory.shardedStateFile());
        RedisShardedSetStatus stored = file.load(
                RedisShardedSetStatus.class,
                RedisShardedSetStatus.EMPTY,
                directory.isNew(),
                read -> ShardingState.parse(read.slotState()).term() == read.term());
        status = stored.withSummary(0, Phase.CREATING, "its processes are being started", List.of());
    }

    /// Opens the shards of an earlier run, even those beyond `spec.shards`: they may still own slots.
    void openExistingShards() throws LocalRunException, InterruptedException {
        for (int index = 0; index < Bounds.MAX_SHARDS; index++) {
            if (context.directory().hasShard(ShardSets.name(set, index))) {
                shards.put(index, open(index));
            }
        }
    }

    private LocalShard open(int index) throws LocalRunException, InterruptedException {
        String name = ShardSets.name(set, index);
        Consumer<Action.Emit> events =
                event -> context.display().event(event.message().contains(name) ? event : withPrefix(name, event));
        return LocalShard.open(
                context,
                resource(),
                index,
                new LocalSet.Owner(events, wake, () -> set.getSpec().shards(), this::named));
    }

    private SourceAccess named(SourceAccess access) {
        return access.onBehalfOf(
                set.getMetadata().getNamespace(), set.getMetadata().getName(), importerId());
    }

    /// Only shards have a stored ID, and shard 0 runs before any import begins.
    @Override
    public Optional<String> importerId() {
        return Optional.ofNullable(shards.get(0))
                .map(first -> first.workload().runtime().setId());
    }

    private static Action.Emit withPrefix(String shard, Action.Emit event) {
        return Action.emit(event.reason(), shard + ": " + event.message());
    }

    /// The shards, sorted by index.
    Map<Integer, LocalShard> all() {
        return Collections.unmodifiableMap(shards);
    }

    /// Sets the desired state and triggers a reconcile.
    synchronized void apply(RedisShardedSet wanted) {
        RedisShardedSet before = set;
        set = wanted;
        shards.forEach((index, shard) -> shard.edit(resource -> {
            Map<String, String> annotations = resource.getMetadata().getAnnotations();
            Map<String, String> old = LocalShard.annotations(before, index);
            Map<String, String> changed = LocalShard.annotations(wanted, index);
            annotations.keySet().removeIf(key -> old.containsKey(key) && !changed.containsKey(key));
            // An unchanged request must not run again.
            changed.entrySet().removeAll(old.entrySet());
            annotations.putAll(changed);
        }));
        wake.run();
    }

    DashboardShardedSet shown() {
        return new DashboardShardedSet("", "port " + context.options().masterPort(), resource(), journal);
    }

    @Override
    public RedisShardedSet resource() {
        return set.withStatus(status);
    }

    @Override
    public List<RuntimeShard> shards() {
        return shards.values().stream().map(LocalShard::describe).toList();
    }

    @Override
    public boolean isManifestFile() {
        return true;
    }

    @Override
    public List<String> linkPasswords() {
        return List.of(linkPassword);
    }

    /// Never conflicts, because the directory's lock makes the reconcile thread the only writer.
    @Override
    public boolean saveStatus(RedisShardedSet read, RedisShardedSetStatus next) {
        file.write(next);
        status = next;
        return true;
    }

    @Override
    public void createShard(int index) {
        try {
            LocalShard shard = open(index);
            shards.put(index, shard);
            shard.workload().start();
        } catch (LocalRunException refused) {
            throw new UncheckedIOException(new IOException(refused.getMessage(), refused));
        } catch (InterruptedException wanted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void updateShard(int index, RedisReplicaSet desired) {
        Objects.requireNonNull(shards.get(index)).edit(resource -> resource.setSpec(desired.getSpec()));
    }

    @Override
    public void annotateShard(int index, String key, Optional<String> value) {
        Objects.requireNonNull(shards.get(index)).edit(resource -> {
            Map<String, String> annotations = new HashMap<>(Annotations.of(resource));
            annotations.compute(key, (_, _) -> value.orElse(null));
            resource.getMetadata().setAnnotations(annotations);
        });
    }

    @Override
    public void deleteShard(int index, String uid) {
        LocalShard shard = shards.get(index);
        if (shard != null && shard.describe().resource().getMetadata().getUid().equals(uid)) {
            shard.delete(() -> deleteFiles(index));
        }
    }

    private void deleteFiles(int index) {
        String name = ShardSets.name(set, index);
        try {
            context.directory().deleteShard(name);
            shards.remove(index);
            wake.run();
        } catch (IOException | UncheckedIOException failed) {
            emit(Action.emit(
                    Reason.RECONCILE_FAILED,
                    "cannot delete the directory of " + name + ": " + PlainReason.of(failed)
                            + "; fix that and restart rrs local"));
        }
    }

    @Override
    public Optional<SourceAccess.Entry> secret(AuthSpec.SecretRef reference) {
        return Optional.empty();
    }

    @Override
    public synchronized void removeAnnotation(RedisShardedSet read, String annotation) {
        // The manifest keeps the annotation, so saving it again repeats the request.
        if (read.getMetadata().equals(set.getMetadata())) {
            RedisShardedSet next = resource();
            next.setMetadata(
                    set.getMetadata().edit().removeFromAnnotations(annotation).build());
            set = next;
        }
    }

    @Override
    public void emit(Action.Emit event) {
        journal.add(event, context.clock().instant());
        context.display().event(event);
    }
}
