package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.limits.WriteThrottle;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.keyspace.EvictionPolicy;
import io.redisreplicaset.datanode.keyspace.KeyspaceReader;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.persistence.disk.SharedSnapshotFile;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import io.redisreplicaset.datanode.persistence.disk.SnapshotExecutor;
import io.redisreplicaset.datanode.persistence.disk.SnapshotTarget;
import io.redisreplicaset.datanode.persistence.rdb.KeyWriter;
import io.redisreplicaset.datanode.persistence.rdb.RdbWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Starts and monitors snapshots ([SnapshotJob]) from the main thread. One runs at a time, and it starts between two
/// commands. All consumers that are waiting at that moment, such as BGSAVE and full syncs, share it. Later ones wait
/// for the next snapshot.
///
/// A snapshot ends when it is written, hits an I/O error, runs out of memory, or has no consumers left.
/// The [WriteThrottle] slows writes so that its memory lasts.
public final class SnapshotScheduler implements EventLoopTask {
    /// Receives the outcome of a snapshot job.
    public interface Listener {
        /// Called when the snapshot is complete and, if it is to be saved, on disk under its final name.
        void written();

        void failed(SnapshotFailure why);

        /// Whether this listener only streams the snapshot, and so succeeds even if saving it to disk fails.
        default boolean onlyReads() {
            return false;
        }

        /// Whether a full sync or a blocking save may cancel the job. Must be true if the job needs the event loop.
        default boolean isPreemptible() {
            return false;
        }

        /// Whether the job yields to everything else: any other snapshot cancels it, and writes never wait for it.
        default boolean isExpendable() {
            return false;
        }

        /// Whether this snapshot is only a side effect of another command, such as the save that follows FLUSHALL.
        default boolean isImplicit() {
            return false;
        }
    }

    /// A consumer of snapshots, such as BGSAVE or full sync. It is offered each new snapshot, which consumers share.
    public interface User extends Listener {
        /// Offers a snapshot that is starting. To join, call [SharedSnapshotFile#saveAs] or [SharedSnapshotFile#tail].
        ///
        /// @return whether this consumer joins, and so is notified of the outcome
        boolean joins(SharedSnapshotFile file);

        /// Called after FLUSHALL, so that a running snapshot of the deleted data can be abandoned.
        default void dataWasFlushed() {}

        /// Whether an RDB is still being sent to replicas. INFO reports that as a save in progress, as Redis
        /// does for a diskless sync.
        default boolean isSending() {
            return false;
        }
    }

    /// The delay before the next automatic snapshot, after one ran out of copy-on-write memory.
    private static final long BACKOFF_NANOS = 5_000_000_000L;

    /// The polling interval while the main thread blocks on a snapshot job.
    private static final long POLL_NANOS = 100_000_000;

    /// While client writes are paused to limit a snapshot's copy-on-write memory, how often to check whether they
    /// may resume.
    private static final long SCHEDULE_NANOS = 2_000_000;

    private static final long MAX_DEFRAG_WAIT_NANOS = 60_000_000_000L;
    private static final long MAX_TRANSFER_WAIT_NANOS = 5_000_000_000L;

    /// The snapshot thread stops yielding the CPU once it has used 1/4 of its budget, or a write has had to wait.
    private static final int HURRY_DIVISOR = 4;

    private final Environment env;
    private final NodeStats stats;
    private final Dataset dataset;
    private final MemoryLimits memoryLimits;
    private final WriteThrottle throttle;
    private final Memory memory;
    private final SnapshotDisk disk;
    private final SnapshotExecutor worker;
    private final Executor mainThread;
    private final LongSupplier budget;
    private final SaveCooldown cooldown;
    private final List<User> users = new ArrayList<>();
    private @Nullable Running running;
    private long backoffUntilNanos;
    private long lastHeldBytes;
    private boolean isReserved;
    private BooleanSupplier isReservedForDigest = () -> false;
    private long waitStartNanos;

    /// The state of the running snapshot job.
    private static final class Running {
        final SnapshotJob job;
        final SnapshotTarget target;
        final List<Listener> listeners;
        final SnapshotStallDetector stallDetector;
        final long keys;
        final long dataBytes;
        final long budgetBytes;
        final boolean isExpendable;
        long heldBytes;

        long delaysAtLastTick;

        /// False while all snapshot threads are still busy with cancelled jobs.
        boolean hasThread;

        Running(
                SnapshotJob job,
                SnapshotTarget target,
                List<Listener> listeners,
                SnapshotStallDetector stallDetector,
                long keys,
                long dataBytes,
                long budgetBytes,
                boolean isExpendable) {
            this.job = job;
            this.target = target;
            this.listeners = new ArrayList<>(listeners);
            this.stallDetector = stallDetector;
            this.keys = keys;
            this.dataBytes = dataBytes;
            this.budgetBytes = budgetBytes;
            this.isExpendable = isExpendable;
        }

        /// Estimates the saved fraction of the data. The key count stalls within a huge collection, and the byte count
        /// underestimates data that compresses well.
        double done() {
            double ofKeys = (double) job.keysWritten() / Math.max(1, keys);
            return (ofKeys + Math.min(1, (double) job.bytesWritten() / Math.max(1, dataBytes))) / 2;
        }
    }

    /// @param mainThread runs tasks on the main thread and wakes the event loop
    public SnapshotScheduler(
            Environment env,
            NodeStats stats,
            Dataset dataset,
            MemoryLimits memoryLimits,
            SnapshotDisk disk,
            SnapshotExecutor worker,
            Executor mainThread) {
        this(env, stats, dataset, memoryLimits, disk, worker, mainThread, memoryLimits.use()::snapshotBudget);
    }

    /// @param budget supplies the copy-on-write limit, in bytes, for a snapshot that starts now
    SnapshotScheduler(
            Environment env,
            NodeStats stats,
            Dataset dataset,
            MemoryLimits memoryLimits,
            SnapshotDisk disk,
            SnapshotExecutor worker,
            Executor mainThread,
            LongSupplier budget) {
        this.env = env;
        this.stats = stats;
        this.dataset = dataset;
        this.memoryLimits = memoryLimits;
        this.throttle = memoryLimits.writeThrottle();
        this.memory = dataset.keyspace().memory();
        this.disk = disk;
        this.worker = worker;
        this.mainThread = mainThread;
        this.budget = budget;
        this.cooldown = new SaveCooldown(env.clock().nanos());
        this.backoffUntilNanos = env.clock().nanos();
        this.waitStartNanos = backoffUntilNanos;
    }

    /// Registers a consumer, which is offered every snapshot that starts.
    public void register(User user) {
        users.add(user);
    }

    // ---- Starting, finishing and cancelling snapshot jobs

    /// Whether a snapshot can begin: no job is running, or only an [expendable][Listener#isExpendable] one.
    public boolean isIdle() {
        return running == null || running.isExpendable;
    }

    /// Whether an automatic snapshot may start now.
    public boolean mayBegin(long nowNanos) {
        return isIdle()
                && !dataset.state().isKeepingFiles()
                && nowNanos - backoffUntilNanos >= 0
                && !awaitsMemory(nowNanos);
    }

    /// Whether save points and rewrites of a grown AOF must wait, because a backup or a digest needs the snapshot.
    public boolean isReserved() {
        return isReserved || isReservedForDigest.getAsBoolean();
    }

    public void reserveForDigestWhile(BooleanSupplier condition) {
        isReservedForDigest = condition;
    }

    public void setReserved(boolean enabled) {
        isReserved = enabled;
    }

    /// Whether to let defragmentation, or the transfer of a large value or pipeline, finish first. A snapshot cannot
    /// get their memory back, so writes might have to wait from its start to its end.
    ///
    /// Both limits count from the same moment, so that the two causes cannot delay a snapshot in turns forever.
    boolean awaitsMemory(long nowNanos) {
        long maxNanos = maxWaitNanos();
        return maxNanos > 0 && nowNanos - waitStartNanos < maxNanos;
    }

    private long maxWaitNanos() {
        if (needsDefrag()) {
            return MAX_DEFRAG_WAIT_NANOS;
        }
        return memoryLimits.use().isShortDuringTransfer()
                        || memoryLimits.uploads().isOverdrawn()
                ? MAX_TRANSFER_WAIT_NANOS
                : 0;
    }

    /// See [SaveCooldown].
    boolean isCoolingDown() {
        return cooldown.isActive();
    }

    private boolean needsDefrag() {
        MemoryUse use = memoryLimits.use();
        return dataset.keyspace().isCompacting()
                && (memory.ranOutOfBudget() ? use.isDefragUrgent() : use.isMostlyFragmented());
    }

    /// Starts a snapshot for all waiting consumers. Call it between two commands, while [#isIdle].
    ///
    /// @param facts the replication metadata to write into the RDB
    public void begin(RdbMetadataSource facts) {
        requireIdle();
        SharedSnapshotFile file = disk.share(env.settings().get(Directives.DIR));
        List<Listener> joined = new ArrayList<>();
        for (User user : users) {
            if (user.joins(file)) {
                joined.add(user);
            }
        }
        start(job(writer(env.settings(), env.clock(), dataset, facts), file, joined));
    }

    /// Starts a snapshot job for a single listener, with its own format and file. Call it between two commands, while
    /// [#isIdle].
    public void beginFor(Listener listener, KeyWriter writer, SnapshotTarget target) {
        requireIdle();
        start(job(writer, target, List.of(listener)));
    }

    private void requireIdle() {
        if (!isIdle()) {
            throw new IllegalStateException("a snapshot is being written");
        }
        cancel("a save, AOF rewrite, full sync or slot migration began");
    }

    /// Whether a snapshot job is running, not counting an expendable one or the short save that FLUSHALL triggers.
    public boolean isBusy() {
        return running != null
                && !running.isExpendable
                && !running.listeners.stream().allMatch(Listener::isImplicit);
    }

    /// Whether the running job writes an RDB for a save or a full sync.
    boolean isShared() {
        return running != null && running.target instanceof SharedSnapshotFile;
    }

    private Running job(KeyWriter writer, SnapshotTarget target, List<Listener> listeners) {
        boolean isExpendable = listeners.stream().anyMatch(Listener::isExpendable);
        // A save that cannot be postponed, such as SAVE or the one at shutdown, waits here. A digest replaces no file.
        if (!isExpendable && dataset.state().isKeepingFiles() && !disk.awaitQueued()) {
            env.log().warning("The disk is too slow to keep the old snapshot or AOF before it is replaced");
        }
        stats.snapshotJobs++;
        long budgetBytes = budget.getAsLong();
        throttle.snapshotBegan(env.clock().nanos());
        KeyspaceReader keyspace = new KeyspaceReader(
                isExpendable ? memory.beginExpendableSnapshot(budgetBytes) : memory.beginSnapshot(budgetBytes));
        SnapshotJob job = new SnapshotJob(keyspace, writer, target, worker, () -> mainThread.execute(this::pollJob));
        SnapshotStallDetector stallDetector =
                new SnapshotStallDetector(env.clock().nanos());
        Running begun = new Running(
                job,
                target,
                listeners,
                stallDetector,
                dataset.keyspace().size(),
                memory.usedBytes(),
                budgetBytes,
                isExpendable);
        running = begun;
        if (isExpendable) {
            throttle.ignoreSnapshot();
        }
        job.keyDelay(keyDelayNanos());
        return begun;
    }

    /// Starts the snapshot job if a thread is free; otherwise the caller tries again later. After several quick
    /// FLUSHALLs, cancelled jobs may still occupy all threads.
    private void start(Running begun) {
        if (!begun.hasThread) {
            begun.hasThread = worker.begin(begun.job);
        }
    }

    /// Returns an RDB writer that has already written the header, aux fields, runtime state and functions.
    public static RdbWriter writer(Settings settings, Clock clock, Dataset dataset, RdbMetadataSource facts) {
        RdbWriter writer =
                new RdbWriter(settings.isOn(Directives.RDB_COMPRESSION), settings.isOn(Directives.RDB_CHECKSUM));
        writer.begin(dataset.keyspace().hasFieldTtls());
        long usedBytes = dataset.keyspace().memory().usedBytes();
        SnapshotAux.write(writer, facts, clock.unixMillis(), usedBytes);
        dataset.runtimeState().write(writer);
        dataset.functions().write(writer);
        if (EvictionPolicy.of(settings.get(Directives.MAX_MEMORY_POLICY)).isLruOrLfu()) {
            dataset.keyspace().access().now(clock.unixMillis());
            writer.includeAccessInfo(dataset.keyspace().access().frozen());
        }
        return writer;
    }

    private long keyDelayNanos() {
        return Math.max(0, env.settings().getLong(Directives.RDB_KEY_SAVE_DELAY_MICROS)) * 1000;
    }

    /// Checks the running snapshot job. Frees its copy-on-write memory once it has read all keys, and notifies the
    /// listeners once it has ended.
    private void pollJob() {
        Running present = running;
        if (present == null) {
            return;
        }
        switch (present.job.stage()) {
            case READING -> {}
            case STORING -> releaseSnapshot(present);
            case OVER -> {
                releaseSnapshot(present);
                running = null;
                notifyListeners(present);
            }
        }
    }

    private void releaseSnapshot(Running present) {
        updateHeldBytes(present);
        lastHeldBytes = present.heldBytes;
        memory.endSnapshot();
        if (memoryLimits.use().isDefragUrgent()) {
            // Waiting writes and the next snapshot need the memory that this one leaves fragmented.
            dataset.keyspace().beginCompaction(true);
        }
    }

    private void notifyListeners(Running ended) {
        switch (ended.job.end()) {
            case SnapshotJob.End.Complete() -> notifyWritten(ended);
            case SnapshotJob.End.Aborted() -> {
                if (!ended.isExpendable) {
                    backoffUntilNanos = env.clock().nanos() + BACKOFF_NANOS;
                }
                notifyListeners(ended, SnapshotFailure.NO_MEMORY);
            }
            case SnapshotJob.End.IoFailure(IOException why) -> notifyListeners(ended, SnapshotFailure.of(why));
            case SnapshotJob.End.Fault(Throwable cause) ->
                throw new IllegalStateException("unexpected exception in the snapshot thread", cause);
        }
    }

    /// Notifies the listeners of a finished snapshot. If the file could not be kept on disk, a save fails, but a
    /// full sync that only sends the RDB still succeeds.
    private static void notifyWritten(Running ended) {
        IOException refusal = ended.target instanceof SharedSnapshotFile file ? file.refusal() : null;
        for (Listener listener : ended.listeners) {
            if (refusal == null || listener.onlyReads()) {
                listener.written();
            } else {
                listener.failed(SnapshotFailure.of(refusal));
            }
        }
    }

    private void notifyListeners(Running ended, SnapshotFailure why) {
        if (!ended.isExpendable) {
            switch (why.kind()) {
                case MEMORY -> stats.snapshotsOutOfMemory++;
                case DISK -> stats.snapshotsFailedOnDisk++;
                case CANCELLED -> stats.snapshotsCancelled++;
            }
        }
        ended.listeners.forEach(listener -> listener.failed(why));
    }

    /// Removes a listener from the running job, and cancels the job if none remains.
    public void leave(Listener listener) {
        Running present = running;
        if (present != null && present.listeners.remove(listener) && present.listeners.isEmpty()) {
            abort(present, SnapshotFailure.cancelled("it has no consumer left"));
        }
    }

    /// Cancels the running job if it is [preemptible][Listener#isPreemptible].
    public void preempt(String why) {
        if (running != null && running.listeners.stream().anyMatch(Listener::isPreemptible)) {
            cancel(why);
        }
    }

    void dataWasFlushed() {
        users.forEach(User::dataWasFlushed);
    }

    /// Cancels the running job at once and notifies its listeners.
    void cancel(String why) {
        fail(SnapshotFailure.cancelled(why));
    }

    void fail(SnapshotFailure why) {
        Running present = running;
        if (present != null) {
            abort(present, why);
        }
    }

    private void abort(Running present, SnapshotFailure why) {
        end(present);
        notifyListeners(present, why);
    }

    /// Cancels the job. The snapshot thread deletes the file when it notices.
    private void end(Running present) {
        running = null;
        if (present.target instanceof SharedSnapshotFile file) {
            file.cancelSave();
        }
        present.job.cancel();
        releaseSnapshot(present);
    }

    /// Blocks the event loop until no snapshot job is running, so the data cannot change meanwhile.
    ///
    /// @throws IOException if the wait was interrupted
    public void awaitEnd() throws IOException {
        preempt("a blocking save began");
        for (Running present = running; present != null; present = running) {
            start(present);
            // All clients are waiting for this job, so it must not yield the CPU.
            present.job.stopYielding();
            worker.await(POLL_NANOS);
            pollJob();
            abortIfStalled(env.clock().nanos());
        }
    }

    // ---- Monitoring the running job for stalls and copy-on-write memory

    private void abortIfStalled(long nowNanos) {
        Running present = running;
        if (present != null && present.stallDetector.isStalled(present.job.progress(), nowNanos)) {
            abort(present, SnapshotFailure.SILENT_DISK);
        }
    }

    @Override
    public void tick(long nowNanos) {
        Running present = running;
        boolean hasDelayedWrites = present != null && throttle.snapshotDelays() > present.delaysAtLastTick;
        cooldown.update(!isIdle(), hasDelayedWrites, nowNanos);
        if (present != null) {
            start(present);
            if (hasDelayedWrites) {
                present.delaysAtLastTick = throttle.snapshotDelays();
                memoryLimits.pressure().reclaimForSnapshot();
            }
        }
        if (!isIdle() || maxWaitNanos() == 0) {
            waitStartNanos = nowNanos;
        }
        abortIfStalled(nowNanos);
    }

    @Override
    public void endOfIteration(long nowNanos) {
        Running present = running;
        if (present == null) {
            return;
        }
        present.job.keyDelay(keyDelayNanos());
        updateHeldBytes(present);
        if (!memory.hasSnapshot()) {
            return;
        }
        long budgetBytes = budget.getAsLong();
        memory.raiseSnapshotBudget(budgetBytes);
        if (keyDelayNanos() > 0) {
            throttle.ignoreSnapshot(); // it is slow on purpose
        }
        throttle.snapshotAdvanced(present.done(), present.job.progress(), nowNanos);
        if (present.heldBytes > budgetBytes / HURRY_DIVISOR || throttle.snapshotDelays() > 0) {
            present.job.stopYielding();
        }
    }

    @Override
    public long nanosUntilNextRun(long nowNanos) {
        return memory.hasSnapshot() && throttle.snapshotDelays() > 0 ? SCHEDULE_NANOS : Long.MAX_VALUE;
    }

    private void updateHeldBytes(Running present) {
        present.heldBytes = memory.ranOutOfBudget() && !present.isExpendable
                ? present.budgetBytes
                : Math.max(present.heldBytes, memory.heldBySnapshot());
    }

    // ---- Reporting snapshot progress for INFO

    /// The progress of a snapshot job.
    ///
    /// @param heldBytes its copy-on-write memory
    record Progress(long keysWritten, long keys, long heldBytes) {
        static final Progress NONE = new Progress(0, 0, 0);
    }

    boolean isSending() {
        return users.stream().anyMatch(User::isSending);
    }

    /// The copy-on-write memory that the last snapshot used.
    public long lastHeldBytes() {
        return lastHeldBytes;
    }

    Progress progress() {
        Running present = running;
        if (present == null || present.isExpendable) {
            return Progress.NONE;
        }
        updateHeldBytes(present);
        return new Progress(present.job.keysWritten(), present.keys, present.heldBytes);
    }
}
