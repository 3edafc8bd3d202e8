package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotDelays.Trigger;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.keyspace.EvictionPolicy;
import io.redisreplicaset.datanode.persistence.digest.DigestWriter;
import io.redisreplicaset.datanode.persistence.digest.DigestedRdbWriter;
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
/// [SnapshotPriority] decides which job gives way to another, [SnapshotDelays] when one may begin, and
/// [SnapshotMemory] slows writes so that its memory lasts.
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

        /// Whether the snapshot that it has just joined is a backup, and so must end with a digest.
        default boolean needsDigest() {
            return false;
        }

        /// Called after FLUSHALL, so that a running snapshot of the deleted data can be abandoned.
        default void dataWasFlushed() {}

        /// Whether an RDB is still being sent to replicas. INFO reports that as a save in progress, as Redis
        /// does for a diskless sync.
        default boolean isSending() {
            return false;
        }
    }

    /// The polling interval while the main thread blocks on a snapshot job.
    private static final long POLL_NANOS = 100_000_000;

    private final Environment env;
    private final NodeStats stats;
    private final Dataset dataset;
    private final MemoryLimits memoryLimits;
    private final SnapshotDisk disk;
    private final SnapshotExecutor worker;
    private final Executor mainThread;
    private final LongSupplier budget;
    private final SnapshotDelays delays;
    private final List<User> users = new ArrayList<>();
    private final List<BooleanSupplier> reservations = new ArrayList<>();
    private @Nullable RunningSnapshot running;
    private long lastHeldBytes;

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
        this.disk = disk;
        this.worker = worker;
        this.mainThread = mainThread;
        this.budget = budget;
        this.delays = new SnapshotDelays(dataset, memoryLimits, env.clock().nanos());
    }

    /// Registers a consumer, which is offered every snapshot that starts.
    public void register(User user) {
        users.add(user);
    }

    // ---- Deciding whether a snapshot may begin

    /// The running job, unless it is [expendable][SnapshotPriority#EXPENDABLE].
    private @Nullable RunningSnapshot regularJob() {
        return running == null || running.priority == SnapshotPriority.EXPENDABLE ? null : running;
    }

    /// Whether a snapshot can begin: no job is running, or only an expendable one.
    public boolean isIdle() {
        return regularJob() == null;
    }

    /// Whether a snapshot job is running, not counting an expendable one or the short save that FLUSHALL triggers.
    public boolean isBusy() {
        RunningSnapshot present = regularJob();
        return present != null && !present.isImplicit();
    }

    /// Whether an automatic snapshot may start now.
    public boolean mayBegin(long nowNanos) {
        return isIdle() && !delays.mustWait(Trigger.AUTOMATIC, nowNanos);
    }

    /// Whether a snapshot that waits for neither memory nor a backoff may start now.
    public boolean mayBeginUrgently() {
        return isIdle() && !postpones(Trigger.URGENT);
    }

    /// Whether a snapshot must wait for something other than a running job.
    boolean postpones(Trigger trigger) {
        return delays.mustWait(trigger, env.clock().nanos());
    }

    /// Makes save points and rewrites of a grown AOF wait whenever `condition` holds, because a backup or a digest
    /// needs the snapshot. The caller must limit how long that lasts.
    public void reserveWhile(BooleanSupplier condition) {
        reservations.add(condition);
    }

    /// See [#reserveWhile].
    public boolean isReserved() {
        return reservations.stream().anyMatch(BooleanSupplier::getAsBoolean);
    }

    // ---- Starting snapshot jobs

    /// Starts a snapshot for all waiting consumers. Call it between two commands, while [#isIdle].
    ///
    /// @param facts the replication metadata to write into the RDB
    public void begin(RdbMetadataSource facts) {
        requireIdle();
        SharedSnapshotFile file = disk.share(env.settings().get(Directives.DIR));
        List<Listener> joined = new ArrayList<>();
        boolean needsDigest = false;
        for (User user : users) {
            if (user.joins(file)) {
                joined.add(user);
                needsDigest |= user.needsDigest();
            }
        }
        RdbWriter rdb = writer(env.settings(), env.clock(), dataset, facts);
        start(joined, SnapshotPriority.NORMAL, needsDigest ? withDigest(rdb) : rdb, file);
    }

    private KeyWriter withDigest(RdbWriter rdb) {
        DigestWriter digest = new DigestWriter();
        dataset.functions().write(digest);
        return new DigestedRdbWriter(rdb, digest);
    }

    /// Starts a snapshot job for a single listener, with its own format and file. Call it between two commands, while
    /// [#isIdle].
    public void beginFor(Listener listener, SnapshotPriority priority, KeyWriter writer, SnapshotTarget target) {
        requireIdle();
        start(List.of(listener), priority, writer, target);
    }

    private void requireIdle() {
        if (!isIdle()) {
            throw new IllegalStateException("a snapshot is being written");
        }
        cancel("a save, AOF rewrite, full sync or slot migration began");
    }

    private void start(List<Listener> listeners, SnapshotPriority priority, KeyWriter writer, SnapshotTarget target) {
        // A save that cannot be postponed, such as SAVE or the one at shutdown, waits here. A digest replaces no file.
        if (priority != SnapshotPriority.EXPENDABLE && postpones(Trigger.URGENT) && !disk.awaitQueued()) {
            env.log().warning("The disk is too slow to keep the old snapshot or AOF before it is replaced");
        }
        stats.snapshotJobs++;
        long nowNanos = env.clock().nanos();
        SnapshotMemory memory = new SnapshotMemory(dataset.keyspace(), memoryLimits, budget, priority, nowNanos);
        SnapshotJob job =
                new SnapshotJob(memory.view(), writer, target, worker, () -> mainThread.execute(this::pollJob));
        job.keyDelay(keyDelayNanos());
        RunningSnapshot begun = new RunningSnapshot(priority, job, memory, target, listeners, nowNanos);
        running = begun;
        begun.start(worker);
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

    // ---- Finishing and cancelling snapshot jobs

    /// Checks the running snapshot job. Frees its copy-on-write memory once it has read all keys, and notifies the
    /// listeners once it has ended.
    private void pollJob() {
        RunningSnapshot present = running;
        if (present == null) {
            return;
        }
        switch (present.job.stage()) {
            case READING -> {}
            case STORING -> lastHeldBytes = present.memory.release();
            case OVER -> {
                lastHeldBytes = present.memory.release();
                running = null;
                reportEnd(present);
            }
        }
    }

    private void reportEnd(RunningSnapshot ended) {
        switch (ended.job.end()) {
            case SnapshotJob.End.Complete() -> ended.notifyWritten();
            case SnapshotJob.End.Aborted() -> reportFailure(ended, SnapshotFailure.NO_MEMORY);
            case SnapshotJob.End.IoFailure(IOException why) -> reportFailure(ended, SnapshotFailure.of(why));
            case SnapshotJob.End.Fault(Throwable cause) ->
                throw new IllegalStateException("unexpected exception in the snapshot thread", cause);
        }
    }

    private void reportFailure(RunningSnapshot ended, SnapshotFailure why) {
        if (ended.priority != SnapshotPriority.EXPENDABLE) {
            switch (why.kind()) {
                case MEMORY -> {
                    stats.snapshotsOutOfMemory++;
                    delays.backOff(env.clock().nanos());
                }
                case DISK -> stats.snapshotsFailedOnDisk++;
                case CANCELLED -> stats.snapshotsCancelled++;
            }
        }
        ended.notifyFailed(why);
    }

    /// Removes a listener from the running job, and cancels the job if none remains.
    public void leave(Listener listener) {
        if (running != null && running.remove(listener)) {
            cancel("it has no consumer left");
        }
    }

    /// Cancels the running job if its priority is below [SnapshotPriority#NORMAL].
    public void preempt(String why) {
        if (running != null && running.priority != SnapshotPriority.NORMAL) {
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
        RunningSnapshot present = running;
        if (present != null) {
            running = null;
            present.cancel();
            lastHeldBytes = present.memory.release();
            reportFailure(present, why);
        }
    }

    /// Blocks the event loop until no snapshot job is running, so the data cannot change meanwhile.
    ///
    /// @throws IOException if the wait was interrupted
    public void awaitEnd() throws IOException {
        preempt("a blocking save began");
        for (RunningSnapshot present = running; present != null; present = running) {
            present.start(worker);
            // All clients are waiting for this job, so it must not yield the CPU.
            present.job.stopYielding();
            worker.await(POLL_NANOS);
            pollJob();
            failIfStalled(env.clock().nanos());
        }
    }

    // ---- Monitoring the running job

    private void failIfStalled(long nowNanos) {
        if (running != null && running.isStalled(nowNanos)) {
            fail(SnapshotFailure.SILENT_DISK);
        }
    }

    @Override
    public void tick(long nowNanos) {
        RunningSnapshot present = running;
        if (present != null) {
            present.start(worker);
        }
        boolean hasDelayedWrites = present != null && present.memory.reclaimForDelayedWrites();
        delays.tick(isIdle(), hasDelayedWrites, nowNanos);
        failIfStalled(nowNanos);
    }

    @Override
    public void endOfIteration(long nowNanos) {
        RunningSnapshot present = running;
        if (present != null) {
            long keyDelayNanos = keyDelayNanos();
            present.job.keyDelay(keyDelayNanos);
            present.memory.pace(present.job, keyDelayNanos > 0, nowNanos);
        }
    }

    @Override
    public long nanosUntilNextRun(long nowNanos) {
        return running == null ? Long.MAX_VALUE : running.memory.nanosUntilNextPace();
    }

    // ---- Reporting for INFO

    /// Whether the running job writes an RDB for a save or a full sync.
    boolean isShared() {
        return running != null && running.isShared();
    }

    boolean isSending() {
        return users.stream().anyMatch(User::isSending);
    }

    /// The copy-on-write memory that the last snapshot used.
    public long lastHeldBytes() {
        return lastHeldBytes;
    }

    RunningSnapshot.Progress progress() {
        RunningSnapshot present = regularJob();
        return present == null ? RunningSnapshot.Progress.NONE : present.progress();
    }
}
