package io.redisreplicaset.datanode.engine.aof;

import io.redisreplicaset.datanode.buffer.Chunks;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.propagation.AofBuffer;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.persistence.aof.AofCommitRecord;
import io.redisreplicaset.datanode.persistence.disk.AofDirectory;
import io.redisreplicaset.datanode.persistence.disk.DiskErrorText;
import io.redisreplicaset.datanode.persistence.disk.DiskWorker;
import io.redisreplicaset.datanode.persistence.disk.UncertainDiskException;
import java.io.IOException;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Writes the [AofBuffer] to disk, and releases replies when `appendfsync` allows it.
///
/// ```
///   OFF --turned on--> WITHOUT_BASE --a rewrite begins--> UNLISTED --base is in manifest--> LISTED <--loaded-- OFF
///                           ^--------------it fails-----------'                                |
///                           '------data replaced; fsync failed; too many unwritten commands----'
/// ```
/// Writes are durable only once the AOF manifest lists the current files (LISTED). Until then, the directory keeps a
/// complete older data set. A failed disk write is retried every second, and client writes are rejected meanwhile.
final class AofWriter {
    enum Stage {
        OFF,
        WITHOUT_BASE,
        UNLISTED,
        LISTED
    }

    private static final long SECOND_NANOS = 1_000_000_000L;

    /// Writes that no reply waits for are batched this long, because waking the disk thread costs more than a command.
    private static final long GATHER_NANOS = 1_000_000;

    /// The limit on bytes waiting for the disk; a small heap lowers it.
    private static final long MAX_WAITING_BYTES = 32 * 1024 * 1024;

    /// A point in the AOF: the number of write requests so far, and the matching replication ID and offset, if any.
    private record Point(long position, @Nullable AofCommitRecord commitRecord) {
        static final Point NONE = new Point(-1, null);
    }

    private final Environment env;
    private final WritePath writePath;
    private final MemoryUse memoryUse;
    private final AofBuffer aofBuffer;
    private final DiskJobs jobs;
    private final BooleanSupplier isSnapshotRunning;
    private AofHistory history;
    private AofDirectory directory;

    private Stage stage = Stage.OFF;

    /// True from enabling the AOF until its first base file exists. It guarantees no durability until then.
    private boolean isNew;

    private Point taken = Point.NONE;
    private Point written = Point.NONE;
    private Point synced = Point.NONE;
    private long takenOffset;
    private long takenNanos;
    private long syncNanos;
    private boolean isCommitRecordStale;
    private boolean isSyncWanted;
    private long delayNanos;

    private String refusal = "";
    private DiskHealth health = new DiskHealth.Healthy();
    private long delays;

    /// @param isSnapshotRunning whether a snapshot job is writing an RDB or an AOF base
    AofWriter(
            Environment env,
            WritePath writePath,
            MemoryUse memoryUse,
            DiskJobs jobs,
            AofDirectory directory,
            AofHistory history,
            BooleanSupplier isSnapshotRunning) {
        this.env = env;
        this.writePath = writePath;
        this.memoryUse = memoryUse;
        this.aofBuffer = writePath.aofBuffer();
        this.jobs = jobs;
        this.directory = directory;
        this.history = history;
        this.isSnapshotRunning = isSnapshotRunning;
    }

    Stage stage() {
        return stage;
    }

    boolean isNew() {
        return isNew;
    }

    /// Whether a disk write has failed and blocks all later disk jobs.
    boolean isStuck() {
        return stage == Stage.LISTED && !refusal.isEmpty();
    }

    AofDirectory directory() {
        return directory;
    }

    /// Switches to another AOF directory. Allowed only in stage OFF.
    void directory(AofDirectory another) {
        directory = another;
    }

    AofHistory history() {
        return history;
    }

    void history(AofHistory another) {
        history = another;
        isCommitRecordStale = true;
        isSyncWanted = true;
    }

    /// How often writes had to wait for a slow disk.
    long delays() {
        return delays;
    }

    void delay(long nanos) {
        delayNanos = nanos;
    }

    BooleanSupplier syncSoon() {
        long position = aofBuffer.position();
        isSyncWanted |= synced.position < position;
        return () -> synced.position >= position;
    }

    long syncedOffset() {
        return synced.commitRecord == null ? -1 : synced.commitRecord.offset();
    }

    // ---- Turning the AOF on and off, and switching files

    void turnOn() {
        isNew = true;
        leaveFile(Stage.WITHOUT_BASE);
    }

    void turnOff() {
        if (holdsForSync()) {
            writePath.replyGate().dropUnjournaled();
        }
        isNew = false;
        refusal = "";
        leaveFile(Stage.OFF);
    }

    /// Resumes appending to the open AOF, whose contents must match the data set.
    void resume() {
        stage = Stage.LISTED;
        isCommitRecordStale = true;
        isSyncWanted = true;
        aofBuffer.on(true);
        aofBuffer.beginFile();
        updateBackPressure(env.clock().nanos());
    }

    /// Stops appending to the current AOF until a rewrite has produced a new base file.
    ///
    /// @param why the error with which writes are rejected until then; empty if nothing has failed
    void awaitBase(String why) {
        if (stage != Stage.OFF) {
            refusal = isNew || why.isEmpty() ? refusal : why;
            leaveFile(Stage.WITHOUT_BASE);
        }
    }

    private void leaveFile(Stage next) {
        stage = next;
        aofBuffer.on(next != Stage.OFF);
        jobs.clear();
        jobs.add(new DiskJobs.Job(directory::close, () -> {}, _ -> {}));
        synced = Point.NONE;
        dropChanges();
        updateBackPressure(env.clock().nanos());
    }

    /// Discards the buffered writes, which the next base file will include.
    private void dropChanges() {
        aofBuffer.drop();
        taken = new Point(aofBuffer.position(), null);
        written = taken;
    }

    /// Starts a new incremental file at the instant when a rewrite takes its snapshot.
    void split(Runnable done, Consumer<IOException> failed) {
        AofDirectory files = directory;
        AofCommitRecord commitRecord = commitRecord();
        switch (stage) {
            case OFF -> done.run();
            case LISTED -> {
                submitBatch(true);
                aofBuffer.beginFile();
                change(() -> files.rotate(commitRecord), done, failed);
            }
            case WITHOUT_BASE -> {
                dropChanges();
                stage = Stage.UNLISTED;
                taken = new Point(aofBuffer.position(), commitRecord);
                written = taken;
                change(() -> files.beginUnlisted(commitRecord), done, failed);
            }
            case UNLISTED -> throw new IllegalStateException("an AOF base file is already being written");
        }
    }

    /// Marks the AOF as durable at the end of a rewrite (see [#split]). By now the new base file is in the
    /// manifest, and the writes made during the rewrite are fsynced.
    void rebased() {
        if (stage != Stage.OFF) {
            stage = Stage.LISTED;
            isNew = false;
            refusal = "";
            noteSynced();
        }
    }

    /// Queues a change to the AOF directory after all pending disk jobs.
    void change(DiskWorker.Work work, Runnable done, Consumer<IOException> failed) {
        jobs.add(new DiskJobs.Job(work, done, refused -> {
            failed.accept(refused);
            if (refused instanceof UncertainDiskException) {
                awaitBase(DiskErrorText.of(refused));
            }
        }));
    }

    // ---- Appending batches of commands to the AOF

    private @Nullable AofCommitRecord commitRecord() {
        return history.position()
                .map(streamPosition -> new AofCommitRecord(
                        streamPosition.replicationId().hex(),
                        streamPosition.offset(),
                        streamPosition.streamDatabase(),
                        history.marker().orElse(""),
                        history.coversAllAcks()))
                .orElse(null);
    }

    private void submitBatch(boolean syncs) {
        AofDirectory files = directory;
        Chunks commands = aofBuffer.take();
        Point point = new Point(aofBuffer.position(), commitRecord());
        taken = point;
        takenOffset = writePath.stream().offset();
        takenNanos = env.clock().nanos();
        isCommitRecordStale = false;
        if (syncs) {
            syncNanos = takenNanos;
            isSyncWanted = false;
        }
        jobs.add(new DiskJobs.Job(
                () -> files.append(commands.asByteBuffers(), point.commitRecord, syncs),
                () -> appended(commands, point, syncs),
                this::refused,
                commands::clear));
    }

    private void appended(Chunks commands, Point point, boolean isSynced) {
        aofBuffer.written(commands);
        written = point;
        if (stage == Stage.LISTED) {
            refusal = "";
            if (isSynced) {
                noteSynced();
            }
        }
    }

    private void noteSynced() {
        synced = written;
        if (synced.commitRecord != null) {
            history.stored(synced.commitRecord);
        }
    }

    private void refused(IOException why) {
        if (stage == Stage.LISTED && !(why instanceof UncertainDiskException)) {
            refusal = DiskErrorText.of(why);
            jobs.retry();
        } else {
            env.log().warning("Can't append to the AOF, so it will be rewritten: " + DiskErrorText.of(why));
            awaitBase(DiskErrorText.of(why));
        }
    }

    /// Blocks until all buffered writes are fsynced.
    ///
    /// @return false if the disk failed or did not respond
    boolean flush() {
        if (isAppending()) {
            submitBatch(true);
        }
        boolean isDone = jobs.await();
        updateBackPressure(env.clock().nanos());
        return isDone;
    }

    private boolean isAppending() {
        return (stage == Stage.LISTED || stage == Stage.UNLISTED) && !aofBuffer.isReplaying();
    }

    // ---- Scheduling writes and fsyncs, and handling a slow disk

    /// Checks whether the replication id or epoch recorded in the AOF is out of date. They can change without any
    /// write.
    void tick() {
        isCommitRecordStale |= isAppending() && !Objects.equals(commitRecord(), taken.commitRecord);
    }

    void endOfIteration(long nowNanos) {
        if (stage == Stage.OFF) {
            return;
        }
        if (stage == Stage.WITHOUT_BASE) {
            dropChanges();
        } else if (!aofBuffer.writeError().isEmpty() && aofBuffer.bytes() > 2 * bufferLimitBytes()) {
            // The disk is failing, but the buffer keeps growing because replicated writes and expiry cannot be
            // rejected. Drop the buffer, and rewrite the AOF from memory later.
            awaitBase(aofBuffer.writeError());
        } else if (untilNextBatchNanos(nowNanos) == 0) {
            submitBatch(untilSyncNanos(nowNanos) == 0);
        }
        updateBackPressure(nowNanos);
    }

    long untilNextBatchNanos(long nowNanos) {
        if (!isAppending() || !jobs.areDone()) {
            return Long.MAX_VALUE;
        }
        if (aofBuffer.position() == taken.position
                && writePath.stream().offset() == takenOffset
                && !isCommitRecordStale) {
            return written.equals(synced) ? Long.MAX_VALUE : untilSyncNanos(nowNanos);
        }
        boolean isAwaited = untilSyncNanos(nowNanos) == 0 || aofBuffer.bytes() > bufferLimitBytes();
        return Math.max(0, takenNanos + delayNanos + (isAwaited ? 0 : GATHER_NANOS) - nowNanos);
    }

    private long untilSyncNanos(long nowNanos) {
        if (stage != Stage.LISTED) {
            return Long.MAX_VALUE;
        }
        return switch (isSyncWanted ? "always" : policy()) {
            case "always" -> 0;
            case "everysec" -> Math.max(0, syncNanos + SECOND_NANOS - nowNanos);
            default -> Long.MAX_VALUE;
        };
    }

    private String policy() {
        boolean skipsFsync = env.settings().isOn(Directives.NO_FSYNC_ON_REWRITE) && isSnapshotRunning.getAsBoolean();
        return skipsFsync ? "no" : env.settings().get(Directives.APPEND_FSYNC);
    }

    private boolean holdsForSync() {
        return stage != Stage.OFF && !isNew && policy().equals("always");
    }

    private long bufferLimitBytes() {
        return Math.min(MAX_WAITING_BYTES, memoryUse.bufferLimits().queueBytes() / 4);
    }

    /// Decides from the disk's health whether new writes run, wait or fail. Also sends the replies that no longer
    /// need to wait for the disk.
    void updateBackPressure(long nowNanos) {
        setHealth(DiskHealth.of(stage == Stage.OFF ? 0 : jobs.busyNanos(nowNanos), refusal));
        aofBuffer.stampsTime(env.settings().isOn(Directives.AOF_TIMESTAMPS));
        switch (health) {
            case DiskHealth.Healthy _ -> waitForDisk(bufferLimitBytes());
            case DiskHealth.Late _ -> waitForDisk(0);
            case DiskHealth.Failing _ -> stopWaitingForDisk();
        }
    }

    private void waitForDisk(long bufferLimitBytes) {
        boolean holds = holdsForSync();
        aofBuffer.holdsReplies(holds);
        aofBuffer.limitBytes(bufferLimitBytes);
        writePath.replyGate().journaled(holds ? synced.position : written.position);
    }

    private void stopWaitingForDisk() {
        aofBuffer.holdsReplies(false);
        aofBuffer.limitBytes(Long.MAX_VALUE);
        if (holdsForSync()) {
            // Send the replies whose writes are fsynced. Disconnect the other waiting clients, so that none gets a
            // success reply for a write that is not on disk.
            writePath.replyGate().journaled(synced.position);
            writePath.replyGate().dropUnjournaled();
        }
        // Stop holding replies for the AOF, or every read would wait behind a write that may never reach the disk.
        writePath.replyGate().journaled(aofBuffer.position());
    }

    private void setHealth(DiskHealth next) {
        if (next.equals(health)) {
            return;
        }
        if (next instanceof DiskHealth.Failing(String why)) {
            aofBuffer.writeError(why);
            env.log().warning("Rejecting writes until the AOF is writable again: " + why);
        } else if (health instanceof DiskHealth.Failing) {
            aofBuffer.writeError("");
            env.log().warning("AOF write error cleared: accepting writes again");
        }
        delays += next instanceof DiskHealth.Late ? 1 : 0;
        health = next;
    }
}
