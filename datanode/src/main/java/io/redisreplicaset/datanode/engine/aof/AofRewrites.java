package io.redisreplicaset.datanode.engine.aof;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.aof.AofWriter.Stage;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.propagation.AofBuffer;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotFailure;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotPriority;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotScheduler;
import io.redisreplicaset.datanode.engine.state.Dataset;
import io.redisreplicaset.datanode.persistence.aof.CommandWriter;
import io.redisreplicaset.datanode.persistence.disk.AofBase;
import io.redisreplicaset.datanode.persistence.disk.AofDirectory;
import io.redisreplicaset.datanode.persistence.disk.DiskErrorText;
import io.redisreplicaset.datanode.persistence.rdb.KeyWriter;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// Schedules and runs AOF rewrites, and adds each new base file to the manifest.
///
/// ```
///   idle --requested, grown, no base--> a snapshot job writes the base  --.
///                                       a new incremental file starts   --+--> the manifest lists both --> idle
/// ```
final class AofRewrites {
    private static final long SECOND_NANOS = 1_000_000_000L;

    /// The maximum retry backoff while the AOF has no base file. It is short because writes may be rejected meanwhile.
    private static final long MAX_BACKOFF_WITHOUT_BASE_SECONDS = 8;

    /// The maximum backoff between failed rewrites while the AOF has a base file. It is long because each failed
    /// rewrite leaves another incremental file.
    private static final long MAX_BACKOFF_SECONDS = 3600;

    private final Environment env;
    private final Dataset dataset;
    private final AofBuffer aofBuffer;
    private final AppendOnlyFile.Ports ports;
    private final SnapshotScheduler snapshotScheduler;
    private final AofWriter writer;

    private @Nullable Rewrite running;
    private boolean isRequested;
    private long begun;
    private int failures;
    private long failedNanos;
    private boolean isBackoffLogged;
    private long lastSeconds = -1;
    private long lastHeldBytes;
    private long baseBytes;

    private static final class Rewrite implements SnapshotScheduler.Listener {
        final AofBase base;
        final boolean isSnapshot;
        final long beganNanos;
        boolean isSplit;
        boolean isWritten;
        boolean isBeingListed;
        boolean isListed;

        @Nullable
        SnapshotFailure failure;

        Rewrite(AofBase base, boolean isSnapshot, long beganNanos) {
            this.base = base;
            this.isSnapshot = isSnapshot;
            this.beganNanos = beganNanos;
        }

        @Override
        public void written() {
            isWritten = true;
        }

        @Override
        public void failed(SnapshotFailure why) {
            failure = why;
        }
    }

    AofRewrites(Environment env, Dataset dataset, AofBuffer aofBuffer, AppendOnlyFile.Ports ports, AofWriter writer) {
        this.env = env;
        this.dataset = dataset;
        this.aofBuffer = aofBuffer;
        this.ports = ports;
        this.snapshotScheduler = ports.snapshotScheduler();
        this.writer = writer;
    }

    /// Whether a rewrite is running or about to start.
    boolean isInProgress() {
        return running != null || (isRequested && !snapshotScheduler.isBusy() && hasData());
    }

    /// Whether a rewrite is durable, but is still in progress because it deletes the replaced files.
    boolean isCleaningUp() {
        return running != null && running.isListed;
    }

    void request() {
        isRequested = true;
    }

    /// Called when an existing AOF is reopened. Only its base file counts as the starting size for automatic
    /// rewrites. If all files counted, each restart would delay the rewrite until the AOF doubled again, and the
    /// disk might be too full by then.
    void resumed() {
        baseBytes = writer.directory().baseBytes();
    }

    long baseBytes() {
        return baseBytes;
    }

    // ---- Deciding when an AOF rewrite starts

    private boolean mayBegin() {
        return running == null && snapshotScheduler.mayBeginUrgently() && hasData();
    }

    /// Whether the in-memory data set may replace the AOF.
    boolean hasData() {
        return !dataset.state().isLoading()
                && (writer.isNew() || !dataset.state().isOnlyOnDisk());
    }

    void tick(long nowNanos) {
        boolean lacksBase = writer.stage() == Stage.WITHOUT_BASE;
        long longest = lacksBase ? MAX_BACKOFF_WITHOUT_BASE_SECONDS : MAX_BACKOFF_SECONDS;
        long pauseSeconds = Math.min(longest, (1L << Math.min(failures, Integer.SIZE)) / 2);
        if (!mayBegin()
                || !snapshotScheduler.mayBegin(nowNanos)
                || !(lacksBase || (hasGrown() && !snapshotScheduler.isReserved()))) {
            return;
        }
        if (nowNanos - failedNanos >= pauseSeconds * SECOND_NANOS) {
            isRequested = true;
        } else if (failures > 0 && !isBackoffLogged) {
            isBackoffLogged = true;
            env.log()
                    .warning("An AOF rewrite is due, but is delayed until " + pauseSeconds
                            + " s after the last failure");
        }
    }

    private boolean hasGrown() {
        long percent = env.settings().getLong(Directives.AOF_REWRITE_PERCENT);
        long bytes = writer.directory().bytes();
        return writer.stage() == Stage.LISTED
                && aofBuffer.writeError().isEmpty()
                && percent > 0
                && bytes > env.settings().getLong(Directives.AOF_REWRITE_MIN_BYTES)
                && (bytes - baseBytes) * 100 / Math.max(1, baseBytes) >= percent;
    }

    boolean isReadyToBegin() {
        return isRequested && mayBegin();
    }

    void endOfIteration() {
        advance();
        if (isReadyToBegin()) {
            begin();
        }
    }

    // ---- Starting, finishing and cancelling an AOF rewrite

    /// Starts a rewrite. Call between commands, while no snapshot job is running.
    void begin() {
        if (!aofBuffer.writeError().isEmpty()) {
            // Appending to the current AOF file is failing and may never succeed, so start over with new files.
            writer.awaitBase(aofBuffer.writeError());
        }
        Settings settings = env.settings();
        // In a replica set the AOF base file is always an RDB, because commands cannot recreate a Redis Stream exactly.
        boolean isSnapshot = settings.isOn(Directives.AOF_USE_RDB_PREAMBLE) || ports.isMember();
        AofBase base = writer.directory().newBase(++begun, settings.isOn(Directives.AOF_INCREMENTAL_FSYNC));
        Rewrite rewrite = new Rewrite(base, isSnapshot, env.clock().nanos());
        running = rewrite;
        isRequested = false;
        env.log()
                .notice("Background append only file rewriting started by pid "
                        + ProcessHandle.current().pid());
        writer.split(() -> rewrite.isSplit = true, refused -> fail(rewrite, DiskErrorText.of(refused)));
        snapshotScheduler.beginFor(
                rewrite,
                SnapshotPriority.NORMAL,
                isSnapshot
                        ? SnapshotScheduler.writer(env.settings(), env.clock(), dataset, writer.history())
                        : commands(),
                base);
    }

    private KeyWriter commands() {
        CommandWriter commands = new CommandWriter();
        if (env.settings().isOn(Directives.AOF_TIMESTAMPS)) {
            commands.annotate(env.clock().unixMillis() / 1000);
        }
        dataset.functions().write(commands);
        return commands;
    }

    private void advance() {
        Rewrite rewrite = running;
        if (rewrite == null) {
            return;
        }
        SnapshotFailure failure = rewrite.failure;
        if (failure != null && failure.kind() == SnapshotFailure.Kind.CANCELLED) {
            cancel(failure.reason());
        } else if (failure != null && !isSplitting(rewrite)) {
            fail(rewrite, failure.reason());
        } else if (writer.stage() == Stage.WITHOUT_BASE) {
            fail(rewrite, "writes made during the rewrite could not be appended");
        } else if (rewrite.isWritten && writer.isStuck()) {
            // An AOF append has failed, so abort the rewrite. The rewrite cannot finish until that append succeeds, and
            // its new file may occupy the disk space that the append needs.
            fail(rewrite, "a disk error blocks the writes made during the rewrite");
        } else if (rewrite.isSplit && rewrite.isWritten && !rewrite.isBeingListed) {
            rewrite.isBeingListed = true;
            lastHeldBytes = snapshotScheduler.lastHeldBytes();
            AofDirectory directory = writer.directory();
            writer.change(
                    () -> directory.rebase(rewrite.base, rewrite.isSnapshot),
                    () -> listed(rewrite),
                    refused -> fail(rewrite, DiskErrorText.of(refused)));
        }
    }

    /// Whether the rewrite's new incremental file is still being added to the AOF manifest. A failed rewrite waits
    /// for this step, so that no file changes after the rewrite is reported as ended.
    private boolean isSplitting(Rewrite rewrite) {
        return !rewrite.isSplit
                && writer.stage() == Stage.LISTED
                && aofBuffer.writeError().isEmpty();
    }

    private void listed(Rewrite rewrite) {
        if (running != rewrite) {
            return;
        }
        rewrite.isListed = true;
        writer.rebased();
        baseBytes = writer.directory().bytes();
        failures = 0;
        env.log().notice("Background AOF rewrite finished successfully");
        removeReplaced(() -> end(rewrite));
    }

    /// Removes the AOF files superseded by a rewrite, unless `aof-disable-auto-gc` is on.
    void removeReplaced(Runnable then) {
        if (env.settings().isOn(Directives.AOF_KEEPS_REPLACED)) {
            then.run();
            return;
        }
        writer.change(writer.directory()::removeReplaced, then, refused -> {
            env.log().warning("Failed to remove obsolete AOF files: " + DiskErrorText.of(refused));
            then.run();
        });
    }

    private void end(Rewrite rewrite) {
        if (running == rewrite) {
            running = null;
            lastSeconds = secondsOf(rewrite);
        }
    }

    private long secondsOf(Rewrite rewrite) {
        return (env.clock().nanos() - rewrite.beganNanos) / SECOND_NANOS;
    }

    private void fail(Rewrite rewrite, String why) {
        if (running == rewrite) {
            env.log().warning("Background AOF rewrite failed: " + why);
            failures++;
            isBackoffLogged = false;
            failedNanos = env.clock().nanos();
            giveUp(rewrite, why);
        }
    }

    /// Cancels any running or scheduled rewrite.
    void cancel(String why) {
        isRequested = false;
        Rewrite rewrite = running;
        if (rewrite != null) {
            env.log().notice("Background AOF rewrite cancelled: " + why);
            giveUp(rewrite, "");
        }
    }

    private void giveUp(Rewrite rewrite, String writeFailure) {
        end(rewrite);
        snapshotScheduler.leave(rewrite);
        if (rewrite.isWritten || rewrite.failure == null) {
            // Delete the abandoned rewrite's base file. If writing that file failed, it has already been deleted.
            ports.worker().execute(rewrite.base::remove);
        }
        if (writer.stage() == Stage.UNLISTED) {
            writer.awaitBase(writeFailure);
        }
    }

    /// Writes the missing base file synchronously, blocking the event loop.
    void completeNow() {
        try {
            snapshotScheduler.awaitEnd();
            advance();
            if (running == null) {
                begin();
                snapshotScheduler.awaitEnd();
            }
        } catch (IOException interrupted) {
            cancel(DiskErrorText.of(interrupted));
        }
        if (writer.flush()) {
            advance();
            boolean _ = writer.flush();
        }
    }

    void describe(InfoLines lines) {
        lines.add("aof_rewrite_in_progress", isInProgress())
                .add("aof_rewrite_scheduled", isScheduled())
                .add("aof_last_rewrite_time_sec", lastSeconds)
                .add("aof_current_rewrite_time_sec", running == null ? -1 : secondsOf(running))
                .add("aof_last_bgrewrite_status", failures == 0 ? "ok" : "err")
                .add("aof_rewrites", begun)
                .add("aof_rewrites_consecutive_failures", failures)
                .add("aof_last_write_status", aofBuffer.writeError().isEmpty() ? "ok" : "err")
                .add("aof_last_cow_size", lastHeldBytes);
    }

    boolean isScheduled() {
        return !isInProgress() && (isRequested || writer.stage() == Stage.WITHOUT_BASE);
    }
}
