package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.command.SnapshotControl;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.SavePoint;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.InfoLines;
import io.redisreplicaset.datanode.engine.port.InfoSource;
import io.redisreplicaset.datanode.engine.propagation.AofBuffer;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotDelays.Trigger;
import io.redisreplicaset.datanode.engine.state.DatasetState;
import io.redisreplicaset.datanode.engine.state.Diagnostics;
import io.redisreplicaset.datanode.persistence.disk.SharedSnapshotFile;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// RDB saves: SAVE, BGSAVE, the save points and their INFO fields.
///
/// ```
///   idle --BGSAVE, save point--> scheduled --job starts--> SAVING --on disk--> idle   (status ok, dirty reduced)
///                                                            |--disk error--------------> idle   (status err)
///                                                            '--FLUSHALL, out of memory-> idle   (status unchanged)
/// ```
/// An unfinished save leaves the previous file in place. Only SAVE, a client's FLUSHALL and the save at shutdown block
/// on the disk.
public final class Snapshots implements SnapshotControl, EventLoopTask, InfoSource, Saves, SnapshotScheduler.User {
    private final Environment env;
    private final Diagnostics diagnostics;
    private final DatasetState datasetState;
    private final AofBuffer aofBuffer;
    private final SnapshotScheduler scheduler;
    private final RdbMetadataSource metadata;
    private final SnapshotStatus status;
    private final SnapshotInfo info;
    private @Nullable Saving saving;

    /// Whether the next snapshot job must also save the RDB to disk.
    private boolean isScheduled;

    private boolean isExpedited;

    /// Whether the scheduled save exists only to keep data deleted by FLUSHALL from returning after a restart.
    private boolean isFlushSave;

    /// A FLUSHALL has run in this event-loop iteration, and only the scheduled save makes it durable.
    private boolean isFlushUnsaved;

    /// Whether the RDB file may still hold keys that FLUSHALL has deleted.
    private boolean fileHasFlushedKeys;

    /// The number of [#saveSoon] requests so far, and how many of them the RDB file satisfies.
    private long requests;

    private long savedRequests;

    /// Whether the running save began only for [#saveSoon].
    private boolean isOnlyRequested;

    private boolean isAwaited;
    private Runnable freeDiskSpace = () -> {};

    /// Why the blocking save failed; null if it did not.
    private @Nullable IOException awaitedFailure;

    /// The save in progress.
    ///
    /// @param changes the number of unsaved changes ([io.redisreplicaset.datanode.command.stats.NodeStats#dirty])
    ///     when the save began
    /// @param isFlushSave true if the save runs only because of a FLUSHALL
    /// @param requests the number of [#saveSoon] requests when the save began
    private record Saving(SharedSnapshotFile file, long changes, boolean isFlushSave, long requests) {}

    /// @param metadata supplies the replication metadata for each RDB
    public Snapshots(
            Environment env,
            Diagnostics diagnostics,
            DatasetState datasetState,
            AofBuffer aofBuffer,
            SnapshotScheduler scheduler,
            SnapshotLoads loads,
            RdbMetadataSource metadata) {
        this.env = env;
        this.diagnostics = diagnostics;
        this.datasetState = datasetState;
        this.aofBuffer = aofBuffer;
        this.scheduler = scheduler;
        this.metadata = metadata;
        this.status = new SnapshotStatus(env.settings(), env.clock(), diagnostics.stats(), diagnostics.identity());
        this.info = new SnapshotInfo(env.clock(), diagnostics.stats(), datasetState, scheduler, loads, status);
        scheduler.register(this);
    }

    // ---- Saves that block the main thread, such as SAVE

    @Override
    public void saveNow() {
        giveWayToClient();
        if (saving != null && !isImplicit()) {
            throw new ErrorReply("ERR Background save already in progress");
        }
        try {
            save();
        } catch (IOException refused) {
            throw new ErrorReply("ERR " + refused.getMessage());
        }
    }

    /// Saves an RDB, blocking the event loop until it is on disk, so that it contains every write. A running snapshot
    /// job has older data and is awaited first.
    ///
    /// @throws IOException if the save failed; the reason is also logged
    @Override
    public void save() throws IOException {
        freeDiskSpace.run();
        scheduler.awaitEnd();
        isScheduled = true;
        isAwaited = true;
        awaitedFailure = null;
        try {
            scheduler.begin(metadata);
            scheduler.awaitEnd();
        } finally {
            isAwaited = false;
        }
        IOException failure = awaitedFailure;
        if (failure != null) {
            throw failure;
        }
    }

    /// Sets the callback that frees disk space for [#save].
    public void beforeBlockingSave(Runnable listener) {
        freeDiskSpace = listener;
    }

    // ---- Background saves (BGSAVE and save points), and their status

    @Override
    public String saveInBackground(boolean schedule, boolean isInTransaction) {
        return requestSave(schedule, isInTransaction, false);
    }

    @Override
    public String saveUrgently(boolean schedule, boolean isInTransaction) {
        return requestSave(schedule, isInTransaction, true);
    }

    private String requestSave(boolean schedule, boolean isInTransaction, boolean isUrgent) {
        giveWayToClient();
        if (saving != null && !isImplicit() && !schedule) {
            throw new ErrorReply("ERR Background save already in progress");
        }
        isFlushSave = false;
        isExpedited |= isUrgent;
        if (!isInTransaction && !scheduler.isBusy()) {
            // This BGSAVE replaces any save that FLUSHALL started. If that save finished first, the client would see
            // LASTSAVE change and assume that its BGSAVE was done.
            cancelBackground("BGSAVE supersedes the save after FLUSHALL");
        }
        if (isInTransaction || !scheduler.isIdle() || isPostponed()) {
            isScheduled = true;
            return "Background saving scheduled";
        }
        begin();
        return "Background saving started";
    }

    @Override
    public String cancelSave() {
        if (saving == null && !isScheduled && !status.lastEndedEarly()) {
            throw new ErrorReply("ERR Background saving is currently not in progress or scheduled");
        }
        if (fileHasFlushedKeys) {
            throw new ErrorReply("ERR The save after FLUSHALL cannot be cancelled: a restart would load the old keys");
        }
        if (saving == null) {
            isScheduled = false;
            status.cancelRetry();
            return "Scheduled background saving cancelled";
        }
        cancelBackground("a client sent BGSAVE CANCEL");
        return "Background saving cancelled";
    }

    @Override
    public BooleanSupplier saveSoon() {
        if (env.settings().isOn(Directives.APPEND_ONLY)) {
            return aofBuffer.file().syncSoon();
        }
        long request = ++requests;
        return () -> !isPending(request);
    }

    private boolean isPending(long request) {
        return savedRequests < request && hasSavePoints();
    }

    /// Keeps SAVE and BGSAVE from failing because of a save that the client could not foresee. Their own save
    /// satisfies the same requests.
    private void giveWayToClient() {
        if (isOnlyRequested) {
            cancelBackground("a client's save supersedes it");
        }
    }

    private boolean isPostponed() {
        return scheduler.postpones(isExpedited || fileHasFlushedKeys ? Trigger.URGENT : Trigger.BGSAVE);
    }

    private void begin() {
        isScheduled = true;
        scheduler.begin(metadata);
    }

    @Override
    public boolean joins(SharedSnapshotFile file) {
        if (!isScheduled) {
            return false;
        }
        isScheduled = false;
        isExpedited = false;
        status.began();
        if (!isAwaited) {
            env.log()
                    .notice("Background saving started by pid "
                            + ProcessHandle.current().pid());
        }
        file.saveAs(env.settings().get(Directives.DB_FILENAME));
        if (isFlushSave) {
            // Reset the dirty count now, because in Redis it is 0 once FLUSHALL returns. A failed save is retried
            // regardless of the count.
            diagnostics.stats().dirty = 0;
        }
        saving = new Saving(file, diagnostics.stats().dirty, isFlushSave, requests);
        isFlushSave = false;
        return true;
    }

    @Override
    public boolean isImplicit() {
        return saving != null && saving.isFlushSave;
    }

    @Override
    public void written() {
        env.log().notice("DB saved on disk");
        fileHasFlushedKeys = false;
        savedRequests = saving == null ? savedRequests : saving.requests();
        status.succeeded(saving == null ? 0 : saving.changes());
        if (!isAwaited) {
            env.log().notice("Background saving terminated with success");
        }
        end();
    }

    @Override
    public void failed(SnapshotFailure why) {
        if (isAwaited) {
            // A blocking save only reports the error to its caller. Unlike a failed BGSAVE, it does not make the server
            // reject writes.
            env.log().warning("Write error saving DB on disk: " + why.what());
            awaitedFailure = new IOException(why.what());
            saving = null;
            return;
        }
        switch (why.kind()) {
            case DISK -> {
                env.log().warning("Write error saving DB on disk: " + why.what());
                env.log().warning("Background saving error");
                status.failed(why.reason());
            }
            case MEMORY -> {
                env.log().warning("Background saving ended early, and will be retried: " + why.what());
                status.endedEarly();
            }
            case CANCELLED -> env.log().warning("Background saving cancelled: " + why.what());
        }
        end();
    }

    private void end() {
        isOnlyRequested = false;
        if (!isAwaited) {
            status.backgroundEnded(scheduler.lastHeldBytes());
        }
        saving = null;
    }

    @Override
    public void allRemoved() {
        cancelBackground("the data was flushed");
        scheduler.dataWasFlushed();
        datasetState.allowOverwritingFiles();
        if (!env.settings().get(Directives.SAVE).isEmpty()) {
            // Save without waiting for a save point: flushed data must not return after a crash.
            isFlushSave |= !isScheduled;
            fileHasFlushedKeys = true;
            isScheduled = true;
            // With AOF on, the node restarts from the AOF, and `appendfsync` decides when FLUSHALL is durable.
            isFlushUnsaved = !env.settings().isOn(Directives.APPEND_ONLY);
            if (isFlushUnsaved) {
                // Only one snapshot job runs at a time, and the main thread must not wait for a snapshot of deleted
                // data.
                scheduler.cancel("the data was flushed");
            }
        }
    }

    @Override
    public void awaitFlushSave() {
        if (!isFlushUnsaved) {
            return;
        }
        isFlushUnsaved = false;
        try {
            scheduler.awaitEnd();
            if (isScheduled && hasData()) {
                begin();
                scheduler.awaitEnd();
            }
        } catch (IOException interrupted) {
            env.log().warning("The save after FLUSHALL was not completed: " + interrupted.getMessage());
        }
    }

    @Override
    public void dataIsReplaced() {
        cancelBackground("a full sync is replacing the data");
    }

    /// Cancels a background save, keeping the previous file and status. Full syncs that share the snapshot job
    /// continue.
    private void cancelBackground(String why) {
        Saving present = saving;
        if (present != null) {
            present.file().cancelSave();
            scheduler.leave(this);
            failed(SnapshotFailure.cancelled(why));
        }
    }

    /// Waits for the save triggered by FLUSHALL, if any. A failed save is only logged.
    public void completeFlush() throws IOException {
        if (isFlushSave && scheduler.isIdle() && hasData()) {
            begin();
        }
        if (isImplicit()) {
            scheduler.awaitEnd();
        }
    }

    /// Cancels the running snapshot job for all of its consumers.
    public void cancelAll(String why) {
        scheduler.cancel(why);
    }

    @Override
    public long lastSaveSeconds() {
        return status.lastGoodSeconds();
    }

    @Override
    public void failOnRequest() {
        scheduler.fail(SnapshotFailure.ON_REQUEST);
    }

    @Override
    public boolean failedToSave() {
        return status.stopsWrites();
    }

    @Override
    public String lastError() {
        return aofBuffer.writeError().isEmpty() ? status.lastError() : aofBuffer.writeError();
    }

    @Override
    public boolean stopsWrites() {
        return failedToSave() || !aofBuffer.writeError().isEmpty();
    }

    @Override
    public int savedPercent() {
        if (saving == null || status.currentDurationSeconds() < LONG_SAVE_SECONDS) {
            return 100;
        }
        RunningSnapshot.Progress jobProgress = scheduler.progress();
        return (int) Math.min(99, jobProgress.keysWritten() * 100 / Math.max(1, jobProgress.keys()));
    }

    /// Whether save points are configured, in which case the node also saves at shutdown.
    public boolean hasSavePoints() {
        return !env.settings().get(Directives.SAVE).isEmpty();
    }

    /// Whether the data in memory may overwrite the RDB file.
    public boolean hasData() {
        return !datasetState.isLoading() && !datasetState.isOnlyOnDisk();
    }

    @Override
    public void endOfIteration(long nowNanos) {
        isFlushUnsaved = false;
        if (isScheduled && scheduler.isIdle() && hasData() && !isPostponed()) {
            begin();
        }
    }

    @Override
    public void tick(long nowNanos) {
        if (!scheduler.mayBegin(nowNanos) || !hasData()) {
            return;
        }
        if (status.mustRetry()) {
            env.log().notice("The last save did not complete. Saving again...");
            begin();
            return;
        }
        if (isPending(requests) && !status.lastFailed()) {
            env.log().notice("Data from another server is not on disk yet. Saving...");
            isOnlyRequested = !isScheduled;
            begin();
            return;
        }
        SavePoint due = status.due();
        if (due != null && !scheduler.isReserved() && !isPostponed()) {
            env.log().notice(due.changes() + " changes in " + due.seconds() + " seconds. Saving...");
            begin();
        }
    }

    @Override
    public void describe(String section, InfoLines lines) {
        if (section.equals("persistence")) {
            info.describe(lines, saving != null, status.lastEndedEarly() || (isScheduled && isPostponed()));
        }
    }
}
