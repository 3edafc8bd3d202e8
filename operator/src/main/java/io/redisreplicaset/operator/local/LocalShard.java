package io.redisreplicaset.operator.local;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSet;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.desired.Annotations;
import io.redisreplicaset.operator.desired.ShardSets;
import io.redisreplicaset.operator.resource.IntentReader;
import io.redisreplicaset.operator.resource.SwitchoverCommand;
import io.redisreplicaset.operator.shardcoordinator.RuntimeShard;
import io.redisreplicaset.operator.topology.model.Action;
import io.redisreplicaset.operator.topology.model.Address;
import io.redisreplicaset.operator.topology.plan.RequestedSwitchover;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One shard of a local sharded set. It stands in for the API server by keeping the metadata of the shard's
/// resource. Thread-safe.
final class LocalShard implements AutoCloseable {
    private final int index;
    private final LocalWorkload.Context context;
    private final ReplicaSetWorkload workload;
    private volatile @Nullable Thread deletion;
    private SwitchoverCommand switchover = SwitchoverCommand.NONE;

    private LocalShard(int index, LocalWorkload.Context context, ReplicaSetWorkload workload) {
        this.index = index;
        this.context = context;
        this.workload = workload;
    }

    /// Opens the shard's directory and ports, without starting it.
    ///
    /// @param run the context of the sharded set
    static LocalShard open(LocalWorkload.Context run, RedisShardedSet parent, int index, LocalSet.Owner owner)
            throws LocalRunException, InterruptedException {
        LocalOptions options = run.options().ofShard(index);
        new LocalPorts(options).check();
        RedisReplicaSet set = ShardSets.set(parent, index);
        set.getMetadata().setGeneration(1L);
        set.getMetadata().setAnnotations(annotations(parent, index));
        LocalDirectory directory = run.directory().openShard(set.getMetadata().getName());
        try {
            var context = new LocalWorkload.Context(options, directory, run.display(), run.clock(), run.stopping());
            return new LocalShard(index, context, ReplicaSetWorkload.open(context, set, owner));
        } catch (LocalRunException | InterruptedException | RuntimeException failed) {
            directory.close();
            throw failed;
        }
    }

    /// Returns a shard's annotations. It has no manifest, so the user writes them in the sharded set's, after the
    /// shard's name and a dot: `catalog-s1.redisreplicaset.io/switchover-to`.
    static Map<String, String> annotations(RedisShardedSet parent, int index) {
        String prefix = ShardSets.name(parent, index) + ".";
        Map<String, String> all = Annotations.of(parent);
        Map<String, String> own = new HashMap<>();
        all.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                own.put(key.substring(prefix.length()), value);
            }
        });
        return own;
    }

    ReplicaSetWorkload workload() {
        return workload;
    }

    RuntimeShard describe() {
        return new RuntimeShard(
                index,
                workload.runtime().resource(),
                Optional.of(new Address(LocalSet.HOST, context.options().masterPort())),
                "",
                workload.latestView().map(view -> new RuntimeShard.Monitor(view, workload.runtime())));
    }

    /// Applies `change` to a copy of the shard's resource. As in Kubernetes, only a new spec is a new generation.
    synchronized void edit(Consumer<RedisReplicaSet> change) {
        RedisReplicaSet current = workload.runtime().resource();
        RedisReplicaSet next = new RedisReplicaSet();
        next.setMetadata(new ObjectMetaBuilder(current.getMetadata()).build());
        next.setSpec(current.getSpec());
        change.accept(next);
        if (!next.getSpec().equals(current.getSpec())) {
            next.getMetadata().setGeneration(current.getMetadata().getGeneration() + 1);
        }
        if (!next.getMetadata().equals(current.getMetadata())) {
            workload.apply(next);
        }
    }

    /// Removes a finished `switchover-to`, which would otherwise run again after the next failover.
    synchronized void removeFinishedSwitchover() {
        RedisReplicaSet set = workload.runtime().resource();
        Instant now = context.clock().instant();
        switchover = switchover.seen(Annotations.get(set, IntentReader.SWITCHOVER_TO), now);
        SwitchoverCommand.Verdict verdict = switchover.judge(set.getStatus(), now);
        if (verdict instanceof SwitchoverCommand.Verdict.TimedOut late) {
            Optional<String> obstacle =
                    workload.latestView().flatMap(view -> RequestedSwitchover.obstacle(view, late.target()));
            workload.emit(Action.emit(Reason.SWITCHOVER_FAILED, late.message(obstacle)));
        }
        if (!(verdict instanceof SwitchoverCommand.Verdict.Open)) {
            switchover = SwitchoverCommand.NONE;
            edit(next -> next.getMetadata().getAnnotations().remove(IntentReader.SWITCHOVER_TO));
        }
    }

    /// Stops and closes the shard in the background, and then runs `whenClosed`.
    void delete(Runnable whenClosed) {
        edit(set ->
                set.getMetadata().setDeletionTimestamp(context.clock().instant().toString()));
        deletion = Thread.ofVirtual().name("delete-shard-" + index).start(() -> {
            try {
                workload.stopReconciling();
                LocalStop.stop(workload.sets(), _ -> {});
                close();
                whenClosed.run();
            } catch (InterruptedException wanted) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /// Returns at once unless the shard is being deleted.
    void awaitDeletion() throws InterruptedException {
        Thread running = deletion;
        if (running != null) {
            running.join();
        }
    }

    @Override
    public void close() {
        workload.close();
        context.directory().close();
    }
}
