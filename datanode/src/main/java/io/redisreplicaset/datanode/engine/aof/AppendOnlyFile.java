package io.redisreplicaset.datanode.engine.aof;

import io.redisreplicaset.datanode.command.AppendOnlyControl;
import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.ConfigException;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.ConfigChanges;
import io.redisreplicaset.datanode.engine.StreamApplier;
import io.redisreplicaset.datanode.engine.aof.AofWriter.Stage;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.InfoSource;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotScheduler;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.persistence.disk.AofDirectory;
import io.redisreplicaset.datanode.persistence.disk.DiskWorker;
import io.redisreplicaset.datanode.persistence.disk.SnapshotDisk;
import io.redisreplicaset.datanode.persistence.disk.Volume;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The entry point to the AOF. In each event-loop iteration it runs before the other tasks that start snapshot jobs.
public final class AppendOnlyFile implements AppendOnlyControl, EventLoopTask, InfoSource {
    /// The AOF's dependencies.
    ///
    /// @param worker a dedicated disk thread, so that appends do not queue behind snapshot writes
    /// @param mainThread runs a task on the main thread and wakes the event loop
    /// @param applier executes the replayed commands
    public record Ports(
            Volume volume,
            DiskWorker worker,
            Executor mainThread,
            SnapshotDisk disk,
            SnapshotScheduler snapshotScheduler,
            SnapshotLoads loads,
            Supplier<StreamApplier> applier,
            boolean isMember) {}

    private static final String FIXED_AT_STARTUP = "a member of a set can only enable or disable the AOF at startup";

    private final Environment env;
    private final NodeStats stats;
    private final Dataset dataset;
    private final WritePath writePath;
    private final MemoryLimits memoryLimits;
    final Ports ports;
    final AofWriter writer;
    final AofRewrites rewrites;
    private final DiskJobs jobs;
    private @Nullable AofReload reload;

    public AppendOnlyFile(
            Environment env,
            NodeStats stats,
            Dataset dataset,
            WritePath writePath,
            MemoryLimits memoryLimits,
            Ports ports,
            AofHistory history) {
        this.env = env;
        this.stats = stats;
        this.dataset = dataset;
        this.writePath = writePath;
        this.memoryLimits = memoryLimits;
        this.ports = ports;
        this.jobs = new DiskJobs(ports.worker, ports.mainThread, env.clock());
        this.writer = new AofWriter(
                env,
                writePath,
                memoryLimits.use(),
                jobs,
                configuredDirectory(),
                history,
                () -> !ports.snapshotScheduler.isIdle());
        this.rewrites = new AofRewrites(env, dataset, writePath.aofBuffer(), ports, writer);
        writePath.aofBuffer().file(this);
    }

    private AofDirectory configuredDirectory() {
        Settings settings = env.settings();
        return new AofDirectory(
                ports.volume,
                settings.get(Directives.DIR),
                settings.get(Directives.APPEND_DIRNAME),
                settings.get(Directives.APPEND_FILENAME));
    }

    // ---- Applying changes to the AOF settings

    /// Registers the CONFIG SET callbacks for the AOF directives.
    public void watchConfig(ConfigChanges config) {
        config.onChange(Directives.APPEND_ONLY, this::applyAppendOnly);
        config.onChange(Directives.APPEND_FSYNC, this::applyWriteSettings);
        config.onChange(Directives.NO_FSYNC_ON_REWRITE, this::applyWriteSettings);
        config.onChange(Directives.AOF_TIMESTAMPS, this::applyWriteSettings);
        config.onChange(Directives.AOF_KEEPS_REPLACED, () -> {
            if (writePath.aofBuffer().writeError().isEmpty() && !dataset.state().isLoading()) {
                rewrites.removeReplaced(() -> {});
                boolean _ = jobs.await();
            }
        });
    }

    private void applyWriteSettings() throws ConfigException {
        Settings settings = env.settings();
        boolean syncsAlways = settings.get(Directives.APPEND_FSYNC).equals("always")
                && !settings.isOn(Directives.NO_FSYNC_ON_REWRITE);
        if (ports.isMember && !syncsAlways && settings.needsQuorumFsync()) {
            throw new ConfigException(
                    "change spec.durability first: with replicaset-durability quorum-fsync every write is fsynced");
        }
        writer.updateBackPressure(env.clock().nanos());
    }

    private void applyAppendOnly() throws ConfigException {
        boolean isWanted = env.settings().isOn(Directives.APPEND_ONLY);
        if (isWanted == (writer.stage() != Stage.OFF)) {
            return;
        }
        if (ports.isMember) {
            // A replica set member cannot toggle the AOF at runtime: at its next startup it would load a stale AOF as
            // its newest data.
            throw new ConfigException(FIXED_AT_STARTUP);
        }
        rewrites.cancel("appendonly has changed");
        if (isWanted) {
            writer.directory(configuredDirectory());
            writer.turnOn();
            rewrites.request();
            env.log().notice("AOF background was scheduled: the AOF is durable once its base file is written");
        } else {
            flush();
            writer.turnOff();
        }
    }

    private void flush() {
        if (!writer.flush()) {
            env.log().warning("The AOF is missing the latest writes: flushing them to disk failed");
        }
    }

    // ---- Handling requests to rewrite, reload and flush the AOF

    @Override
    public String rewrite(boolean isInTransaction) {
        if (rewrites.isInProgress()) {
            throw new ErrorReply("ERR Background append only file rewriting already in progress");
        }
        if (writer.stage() == Stage.OFF) {
            if (ports.isMember) {
                throw new ErrorReply("ERR appendonly is off, and " + FIXED_AT_STARTUP);
            }
            writer.directory(configuredDirectory());
        }
        dataset.state().allowOverwritingFiles();
        rewrites.request();
        boolean begins = rewrites.isInProgress() && !isInTransaction;
        return "Background append only file rewriting " + (begins ? "started" : "scheduled");
    }

    @Override
    public BlockReason.DeferredReply reload() {
        if (ports.isMember) {
            throw new ErrorReply("ERR This node belongs to a set, which depends on its data."
                    + " To load the AOF, restart the node");
        }
        if (dataset.state().isLoading() || ports.loads.loading() != null || reload != null) {
            throw ErrorReply.loading();
        }
        reload = new AofReload(env, stats, dataset, writePath.aofBuffer(), memoryLimits, this);
        return reload;
    }

    @Override
    public void delayWrites(long nanos) {
        writer.delay(nanos);
    }

    @Override
    public BooleanSupplier syncSoon() {
        BooleanSupplier isSynced = writer.syncSoon();
        // As in Redis, a client that has waited for the first base file finds that rewrite ended.
        return writer.isNew() ? () -> isSynced.getAsBoolean() && !rewrites.isCleaningUp() : isSynced;
    }

    @Override
    public long syncedOffset() {
        return writer.syncedOffset();
    }

    @Override
    public void dataIsReplaced() {
        if (reload != null) {
            reload.cancel();
        }
        rewrites.cancel("the data is being replaced");
        if (writer.stage() != Stage.OFF) {
            writer.awaitBase("");
            rewrites.request();
        }
    }

    @Override
    public boolean awaitsFirstBase() {
        return writer.isNew() && !dataset.state().isLoading();
    }

    @Override
    public void flushForExit(boolean mayWriteBase) {
        boolean writesBase = mayWriteBase && !writer.isNew() && rewrites.hasData();
        if (writer.stage() == Stage.LISTED) {
            flush();
        }
        if (writesBase && ports.isMember && writer.isStuck()) {
            // Appending to the AOF is failing, so try a rewrite, whose smaller file may still fit on the disk. Saving
            // an RDB is not enough, because the next startup loads the AOF.
            writer.awaitBase(writePath.aofBuffer().writeError());
        }
        if (writesBase && (writer.stage() == Stage.WITHOUT_BASE || writer.stage() == Stage.UNLISTED)) {
            rewrites.completeNow();
        }
    }

    // ---- Running AOF work from the event loop, and reporting INFO fields

    @Override
    public void tick(long nowNanos) {
        writer.tick();
        // Do not schedule a rewrite on a disk that hangs.
        if (writePath.aofBuffer().writeError().isEmpty() || jobs.areDone()) {
            rewrites.tick(nowNanos);
        }
    }

    @Override
    public void endOfIteration(long nowNanos) {
        boolean _ = jobs.handleResult();
        AofReload present = reload;
        if (present != null) {
            present.runSlice();
            reload = present.isKnown() ? null : present;
        }
        rewrites.endOfIteration();
        boolean isTimed = env.settings().isOn(Directives.APPEND_ONLY);
        long beganNanos = isTimed ? env.clock().nanos() : 0;
        writer.endOfIteration(nowNanos);
        jobs.beginNext();
        if (isTimed) {
            stats.eventLoop().aofNanos += env.clock().nanos() - beganNanos;
        }
    }

    @Override
    public long nanosUntilNextRun(long nowNanos) {
        long nanos = Math.min(jobs.nanosUntilNextRun(nowNanos), writer.untilNextBatchNanos(nowNanos));
        if (reload != null) {
            nanos = Math.min(nanos, reload.nanosUntilNextRun(nowNanos));
        }
        return rewrites.isReadyToBegin() ? 0 : nanos;
    }

    @Override
    public void describe(String section, InfoLines lines) {
        if (!section.equals("persistence")) {
            return;
        }
        lines.add("aof_enabled", writer.stage() != Stage.OFF);
        rewrites.describe(lines);
        lines.add("module_fork_in_progress", 0).add("module_fork_last_cow_size", 0);
        if (writer.stage() != Stage.OFF) {
            lines.add("aof_current_size", writer.directory().bytes())
                    .add("aof_base_size", rewrites.baseBytes())
                    .add("aof_pending_rewrite", rewrites.isScheduled())
                    .add("aof_buffer_length", writePath.aofBuffer().bytes())
                    .add("aof_pending_bio_fsync", !jobs.areDone())
                    .add("aof_delayed_fsync", writer.delays());
        }
    }
}
