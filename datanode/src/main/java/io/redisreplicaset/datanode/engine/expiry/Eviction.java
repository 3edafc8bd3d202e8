package io.redisreplicaset.datanode.engine.expiry;

import io.redisreplicaset.datanode.command.LatencyMonitor;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.limits.EvictionDemand;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.limits.WriteThrottle;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.EnginePorts;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.propagation.Propagation;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.engine.state.DatasetState;
import io.redisreplicaset.datanode.engine.state.Diagnostics;
import io.redisreplicaset.datanode.engine.state.LoadProgress;
import io.redisreplicaset.datanode.engine.state.PauseGate;
import io.redisreplicaset.datanode.keyspace.EvictionPolicy;
import io.redisreplicaset.datanode.keyspace.EvictionPool;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Enforces `maxmemory` by evicting keys according to `maxmemory-policy`, and reports when no key is evictable. Only a
/// master evicts, or a standalone replica with `replica-ignore-maxmemory no`.
public final class Eviction {
    /// The number of keys evicted between clock checks.
    private static final int KEYS_PER_BATCH = 16;

    /// Background eviction pauses when the data not yet sent to replicas exceeds the replication backlog size by
    /// this many bytes.
    private static final long MAX_UNSENT_BYTES = 1 << 20;

    private final MemoryUse use;
    private final WriteThrottle throttle;
    private final EvictionDemand demand;
    private final ReplicationStream stream;
    private final BooleanSupplier isLoading;
    private final Keyspace keyspace;
    private final Settings settings;
    private final Propagation propagation;
    private final NodeStats stats;
    private final LatencyMonitor latency;
    private final ServerDeletions deletions;
    private final Clock clock;
    private final BooleanSupplier deletionsSuspended;
    private final EvictionPool pool;
    private EvictionPolicy policy = EvictionPolicy.NOEVICTION;
    private boolean isBehind;

    /// The used memory after the last round of eviction.
    private long reachedBytes;

    /// @param deletionsSuspended true while keys must not be deleted: the node is replicating, or writes are paused
    public Eviction(
            Environment env,
            Diagnostics diagnostics,
            Dataset dataset,
            WritePath writePath,
            MemoryLimits memoryLimits,
            ServerDeletions deletions,
            BooleanSupplier deletionsSuspended,
            EnginePorts ports,
            PauseGate pause) {
        this.use = memoryLimits.use();
        this.throttle = memoryLimits.writeThrottle();
        this.demand = throttle.demand();
        this.stream = writePath.stream();
        this.isLoading = dataset.state()::isLoading;
        this.keyspace = dataset.keyspace();
        this.settings = env.settings();
        this.propagation = writePath.propagation();
        this.stats = diagnostics.stats();
        this.latency = diagnostics.latency();
        this.deletions = deletions;
        this.clock = env.clock();
        this.deletionsSuspended = () -> deletionsSuspended.getAsBoolean()
                && !evictsAsReplica(env.settings(), env.clock(), dataset.state(), dataset.loadProgress(), ports, pause);
        // Sample keys with a fast generator: SecureRandom would dominate the cost of an eviction.
        this.pool = new EvictionPool(
                dataset.keyspace(), new SplittableRandom(env.clock().nanos()), throttle.waits()::needs);
    }

    private static boolean evictsAsReplica(
            Settings settings,
            Clock clock,
            DatasetState datasetState,
            LoadProgress loadProgress,
            EnginePorts ports,
            PauseGate pause) {
        return !settings.isOn(Directives.REPLICA_IGNORE_MAX_MEMORY)
                && ports.replication().isReplica()
                && !ports.membership().isMember()
                && !datasetState.isLoading()
                && !loadProgress.isUnderWay()
                && !pause.isPaused(clock.unixMillis());
    }

    /// Evicts keys until memory is within `maxmemory` and the [EvictionDemand] is met, or the time budget is spent.
    /// Call only between requests, because it propagates all buffered writes.
    ///
    /// @return false if memory is over the limit and no key is evictable
    public boolean evictIfNeeded() {
        return evictDownTo(0);
    }

    /// The periodic [#evictIfNeeded], which also retries for waiting writes after it has found nothing to evict.
    public void tick() {
        demand.exhausted(false);
        evictIfNeeded();
    }

    /// Like [#evictIfNeeded], but leaves an earlier excess to the event loop. A whole time budget for each command
    /// would let one pipeline block the main thread for seconds.
    public boolean evictBeforeCommand() {
        return evictDownTo(isBehind ? reachedBytes : 0);
    }

    /// @param enoughBytes the used memory at which to stop, even above `maxmemory`
    private boolean evictDownTo(long enoughBytes) {
        boolean hasMemory = true;
        isBehind = false;
        if (use.isOverLimitWith(demand.bytes())) {
            boolean isSuspended = deletionsSuspended.getAsBoolean();
            boolean found = !isSuspended && !settings.isOn(Directives.IMPORT_MODE) && evict(enoughBytes);
            demand.exhausted(!found);
            hasMemory = found || isSuspended || !use.isOverLimit();
            use.full(!hasMemory);
            stats.excess(use.isOverLimit(), clock.nanos());
        } else if (stats.isInExcess()) {
            stats.excess(false, clock.nanos());
        }
        throttle.evicting(isBehind);
        return hasMemory;
    }

    /// Whether [#evictIfNeeded] ran out of time and should be called again immediately.
    ///
    /// Eviction pauses while data is loading. It also pauses while replicas lag, because more DELs could get them
    /// disconnected. That second pause is skipped if a write is waiting for memory.
    public boolean hasPendingWork() {
        return (demand.bytes() > 0 ? shouldContinue() : isBehind && mayAddToStream()) && !isLoading.getAsBoolean();
    }

    private boolean mayAddToStream() {
        return stream.allocatedBytes() <= stream.capacityBytes() + MAX_UNSENT_BYTES || throttle.hasHeldWrite();
    }

    private boolean evict(long enoughBytes) {
        EvictionPolicy present = EvictionPolicy.of(settings.get(Directives.MAX_MEMORY_POLICY));
        if (present != policy) {
            policy = present;
            pool.clear();
        }
        int samples = (int) settings.getLong(Directives.MAX_MEMORY_SAMPLES);
        long began = clock.nanos();
        long deadline = began + timeBudgetNanos(settings.getLong(Directives.EVICTION_TENACITY));
        boolean found = true;
        do {
            for (int i = 0; i < KEYS_PER_BATCH && found && shouldContinue(); i++) {
                found = freeSomething(samples);
            }
            reachedBytes = use.countedBytes();
        } while (found && shouldContinue() && reachedBytes > enoughBytes && clock.nanos() - deadline < 0);
        isBehind = found && shouldContinue();
        latency.took(LatencyMonitor.EVICTION, clock.nanos() - began, clock.unixMillis());
        return found;
    }

    /// Whether to keep evicting. Client writes wait too while eviction pauses for the AOF or a snapshot.
    private boolean shouldContinue() {
        return use.isOverLimitWith(demand.bytes()) && !deletions.mustPause();
    }

    /// The time budget for a `maxmemory-eviction-tenacity`, as in Redis: 0.5 ms by default, unlimited at 100.
    static long timeBudgetNanos(long tenacity) {
        if (tenacity <= 10) {
            return tenacity * 50_000;
        }
        return tenacity < 100 ? (long) (500_000 * Math.pow(1.15, tenacity - 10.0)) : Long.MAX_VALUE / 2;
    }

    private boolean freeSomething(int samples) {
        if (keyspace.hasPendingLazyFree()) {
            keyspace.lazyFreeStep();
            return true;
        }
        EvictionPool.@Nullable Victim victim = pool.next(policy, samples);
        if (victim != null) {
            deletions.evicted(victim.database(), victim.key());
            propagation.commit(true);
            stats.evictedKeys++;
        }
        keyspace.endCommand();
        return victim != null;
    }
}
