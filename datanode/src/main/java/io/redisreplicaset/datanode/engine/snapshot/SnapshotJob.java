package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.keyspace.DatabaseReader;
import io.redisreplicaset.datanode.keyspace.KeyspaceReader;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.memory.SnapshotEndedException;
import io.redisreplicaset.datanode.persistence.disk.SnapshotExecutor;
import io.redisreplicaset.datanode.persistence.disk.SnapshotTarget;
import io.redisreplicaset.datanode.persistence.rdb.KeyWriter;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// A snapshot job: writes out a point-in-time view of all keys. It runs on the snapshot thread; the main thread only
/// monitors it.
///
/// ```
///   READING --all keys written--> STORING --target finished-----> OVER: complete
///      |                             '------disk error----------> OVER: I/O error
///      '--the main thread ended the snapshot or cancelled-------> OVER: aborted
/// ```
final class SnapshotJob implements SnapshotExecutor.Job {
    enum Stage {
        READING,
        /// All keys have been written, and the job is finishing the file.
        STORING,
        OVER
    }

    /// The outcome of a snapshot job.
    sealed interface End {
        /// The snapshot was written completely.
        record Complete() implements End {}

        /// The job was stopped before it had written all keys, because it was cancelled or ran out of
        /// copy-on-write memory.
        record Aborted() implements End {}

        record IoFailure(IOException why) implements End {}

        /// The job threw an unexpected exception, which indicates a bug.
        record Fault(Throwable cause) implements End {}
    }

    private static final int BLOCK_BYTES = 256 * 1024;

    /// The snapshot thread yields the CPU after serialising this many bytes. That takes about 50 microseconds,
    /// which limits how long it can delay a client.
    private static final int STRIDE_BYTES = 16 * 1024;

    /// These limits keep the job reporting progress when its writer skips most keys, as in a slot migration.
    private static final int MAX_STRIDE_KEYS = 8192;

    private static final int MAX_BLOCK_STRIDES = BLOCK_BYTES / STRIDE_BYTES;

    /// The longest single sleep, so that the job soon notices a cancellation or a changed delay.
    private static final long MAX_SLEEP_NANOS = 10_000_000;

    private final KeyspaceReader keyspace;
    private final KeyWriter writer;
    private final SnapshotTarget target;
    private final SnapshotExecutor worker;
    private final Runnable onStageChange;

    // Iteration state, used only by the snapshot thread.
    private int nextDatabase;
    private @Nullable DatabaseReader database;
    private boolean hasBegun;

    // Written by the snapshot thread, read by the main thread.
    private volatile Stage stage = Stage.READING;
    private volatile End end = new End.Aborted();
    private volatile long keysWritten;
    private volatile long bytesWritten;
    private volatile long progress;

    // The delay after each key. The main thread sets this field and the next two, and the snapshot thread reads them.
    private volatile long keyDelayNanos;
    private volatile boolean isHurried;
    private volatile boolean isCancelled;

    /// @param writer already contains the snapshot's header
    /// @param worker used to sleep and to yield the CPU
    /// @param onStageChange wakes the main thread to check [#stage]
    SnapshotJob(
            KeyspaceReader keyspace,
            KeyWriter writer,
            SnapshotTarget target,
            SnapshotExecutor worker,
            Runnable onStageChange) {
        this.keyspace = keyspace;
        this.writer = writer;
        this.target = target;
        this.worker = worker;
        this.onStageChange = onStageChange;
    }

    // ---- Monitoring and controlling the job, on the main thread

    Stage stage() {
        return stage;
    }

    /// The job's outcome; valid once the stage is [Stage#OVER].
    End end() {
        return end;
    }

    long keysWritten() {
        return keysWritten;
    }

    long bytesWritten() {
        return bytesWritten;
    }

    /// A counter that grows while the job makes progress. If it stops, the disk is hung.
    long progress() {
        return progress;
    }

    /// Sets a delay after each key, which tests use to slow a save down.
    void keyDelay(long nanos) {
        keyDelayNanos = nanos;
    }

    /// Stops the job from yielding the CPU, and from pausing for the CPU budget.
    void stopYielding() {
        isHurried = true;
    }

    /// Asks the job to stop and delete its output. The main thread must release the memory snapshot itself.
    void cancel() {
        isCancelled = true;
    }

    // ---- Writing the keys, on the snapshot thread

    /// Runs one step of the snapshot. The first step opens the output file, each further step writes a block of
    /// keys, and the last completes the file.
    @Override
    public boolean step() {
        try {
            switch (stage) {
                case READING -> read();
                case STORING -> {
                    target.end();
                    finish(new End.Complete());
                }
                case OVER -> {}
            }
        } catch (SnapshotEndedException ended) {
            discard(new End.Aborted());
        } catch (IOException refused) {
            discard(new End.IoFailure(refused));
        } catch (RuntimeException | Error fault) {
            discard(new End.Fault(fault));
        }
        return stage != Stage.OVER;
    }

    private void read() throws IOException {
        if (hasBegun) {
            writeBlock();
        } else {
            checkNotCancelled();
            target.begin();
            hasBegun = true;
        }
    }

    private void writeBlock() throws IOException {
        boolean isLast = false;
        for (int i = 0; i < MAX_BLOCK_STRIDES && !isLast && writer.size() < BLOCK_BYTES; i++) {
            isLast = writeStride();
            if (!isHurried) {
                worker.yieldCpu();
            }
            keepToCpuBudget();
        }
        checkNotCancelled();
        target.write(writer.buffer(), writer.size());
        long written = bytesWritten + writer.size();
        bytesWritten = written;
        writer.drained();
        noteProgress();
        if (isLast) {
            stage = Stage.STORING;
            onStageChange.run();
        }
    }

    private void keepToCpuBudget() {
        while (!isHurried && !isCancelled) {
            long nanos = worker.cpuPauseNanos();
            if (nanos == 0) {
                return;
            }
            worker.pause(Math.min(MAX_SLEEP_NANOS, nanos));
            noteProgress();
        }
    }

    /// Writes about `STRIDE_BYTES` of the snapshot, and returns whether its end was written.
    private boolean writeStride() {
        long written = keysWritten;
        long maxWritten = written + MAX_STRIDE_KEYS;
        int until = writer.size() + STRIDE_BYTES;
        boolean isLast = false;
        while (!isLast && writer.size() < until && written < maxWritten) {
            if (writer.hasRest()) {
                writer.writeRest(STRIDE_BYTES);
                if (writer.hasRest()) {
                    // That was the work of a stride, even if it was only hashing and added no output.
                    break;
                }
            } else if (writeNext()) {
                written++;
                if (keyDelayNanos > 0) {
                    keysWritten = written;
                    pause();
                }
            } else {
                writer.end();
                isLast = true;
            }
        }
        keysWritten = written;
        return isLast;
    }

    /// Starts writing the next key, or returns false if no keys remain.
    private boolean writeNext() {
        while (true) {
            DatabaseReader present = database;
            StoredKey key = present == null ? null : present.next();
            if (present != null && key != null) {
                writer.database(nextDatabase - 1, present.size(), present.expiringSize());
                writer.entry(key);
                return true;
            }
            if (nextDatabase == keyspace.databases()) {
                return false;
            }
            database = keyspace.database(nextDatabase++);
        }
    }

    /// Sleeps for the per-key delay in short intervals, because the delay can be lowered meanwhile.
    private void pause() {
        for (long slept = 0; slept < keyDelayNanos && !isCancelled; slept += MAX_SLEEP_NANOS) {
            worker.pause(Math.min(MAX_SLEEP_NANOS, keyDelayNanos - slept));
            noteProgress();
        }
    }

    private void noteProgress() {
        long next = progress + 1;
        progress = next;
    }

    private void checkNotCancelled() {
        if (isCancelled) {
            throw new SnapshotEndedException();
        }
    }

    private void discard(End how) {
        target.discard();
        finish(how);
    }

    private void finish(End how) {
        end = how;
        stage = Stage.OVER;
        onStageChange.run();
    }
}
