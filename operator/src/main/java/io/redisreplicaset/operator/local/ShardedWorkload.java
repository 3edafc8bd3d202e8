package io.redisreplicaset.operator.local;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.redisreplicaset.operator.api.RedisShardedSet;
import io.redisreplicaset.operator.api.RedisShardedSetStatus;
import io.redisreplicaset.operator.api.SourceState;
import io.redisreplicaset.operator.page.Controls;
import io.redisreplicaset.operator.page.DashboardSource;
import io.redisreplicaset.operator.shardcoordinator.ShardedSetCoordinator;
import io.redisreplicaset.operator.topology.model.Action;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Wires up a local sharded set: its entry port, runtime, coordinator and reconcile thread.
final class ShardedWorkload implements LocalWorkload {
    private static final Duration WHILE_STOPPED = Duration.ofSeconds(60);

    private final Context context;
    private final ReconcileLoop loop;
    private final LocalShardedSet local;
    private final LocalServiceProxy entry;

    /// Empty while the user has stopped it.
    private Optional<ShardedSetCoordinator> coordinator;

    private ShardedWorkload(Context context, RedisShardedSet set) throws LocalRunException {
        this.context = context;
        loop = new ReconcileLoop(this::reconcile, this::emit, context.clock());
        local = new LocalShardedSet(context, set, loop::wake);
        coordinator = Optional.of(new ShardedSetCoordinator(local, context.clock(), loop::wake));
        entry = LocalServiceProxy.open(context.options().masterPort(), "--port", LocalServiceProxy.TARGET_TIMEOUT);
    }

    /// Loads the state of the sharded set and of the shards from an earlier run, and binds their ports.
    ///
    /// @throws LocalRunException if a state is unusable or a port is in use; no port stays bound
    static ShardedWorkload open(Context context, RedisShardedSet set) throws LocalRunException, InterruptedException {
        ShardedWorkload workload = new ShardedWorkload(context, set);
        try {
            workload.local.openExistingShards();
            return workload;
        } catch (LocalRunException | InterruptedException | RuntimeException failed) {
            workload.close();
            throw failed;
        }
    }

    private synchronized Instant reconcile() {
        if (coordinator.isEmpty()) {
            return context.clock().instant().plus(WHILE_STOPPED);
        }
        local.all().values().forEach(LocalShard::removeFinishedSwitchover);
        Instant next = coordinator.get().reconcile();
        routeClients();
        return next;
    }

    /// Routes new clients to the masters that own slots. Until one serves, clients wait instead of getting an error.
    /// The shards of a set that has yielded count as not serving, but still answer reads.
    private void routeClients() {
        RedisShardedSetStatus status = local.resource().getStatus();
        boolean answers = status.servedSlots() > 0
                || (status.source() != null && status.source().state() == SourceState.YIELDED);
        List<Integer> targets = status.shards().stream()
                .filter(shard -> answers && shard.slotCount() > 0 && masterPid(shard.index()) > 0)
                .map(shard -> port(shard.index()))
                .toList();
        entry.routeTo(targets, local.all().keySet().stream().map(this::port).toList());
    }

    private int port(int index) {
        return context.options().ofShard(index).masterPort();
    }

    /// Returns 0 if the shard has no running master.
    private int masterPid(int index) {
        return Optional.ofNullable(local.all().get(index))
                .flatMap(shard -> shard.workload().runtime().masters().findFirst())
                .map(NodeProcess::pid)
                .orElse(0);
    }

    private Stream<ReplicaSetWorkload> shards() {
        return local.all().values().stream().map(LocalShard::workload);
    }

    @Override
    public List<LocalSet> sets() {
        return shards().map(ReplicaSetWorkload::runtime).toList();
    }

    @Override
    public DashboardSource dashboard(Controls controls) {
        return new DashboardSource(
                () -> shards().map(ReplicaSetWorkload::shown).toList(),
                () -> List.of(local.shown()),
                Optional.of(controls));
    }

    @Override
    public List<String> banner(String pageAddress) {
        String name = local.resource().getMetadata().getName();
        return StartupBanner.ofShardedSet(
                context.options(), name, context.directory().path(), pageAddress);
    }

    @Override
    public void start() {
        shards().forEach(ReplicaSetWorkload::start);
        loop.start();
    }

    @Override
    public synchronized void runCoordinator(boolean runs) {
        closeCoordinator();
        shards().forEach(shard -> shard.runCoordinator(runs));
        if (runs) {
            coordinator = Optional.of(new ShardedSetCoordinator(local, context.clock(), loop::wake));
            loop.wake();
        }
    }

    private synchronized void closeCoordinator() {
        coordinator.ifPresent(ShardedSetCoordinator::close);
        coordinator = Optional.empty();
    }

    @Override
    public void apply(HasMetadata resource) {
        local.apply((RedisShardedSet) resource);
    }

    @Override
    public void emit(Action.Emit event) {
        local.emit(event);
    }

    @Override
    public void show() {
        RedisShardedSet set = local.resource();
        context.display().show(set, ShardColumns.shards(set, this::port, this::masterPid));
    }

    @Override
    public void checkAlive() {
        loop.checkAlive();
        shards().forEach(ReplicaSetWorkload::checkAlive);
    }

    @Override
    public void stopReconciling() throws InterruptedException {
        loop.stop();
        closeCoordinator();
        for (LocalShard shard : local.all().values()) {
            shard.workload().stopReconciling();
            shard.awaitDeletion();
        }
    }

    @Override
    public void close() {
        entry.close();
        local.all().values().forEach(LocalShard::close);
    }
}
