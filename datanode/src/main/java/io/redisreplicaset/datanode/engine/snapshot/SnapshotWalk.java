package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.keyspace.DatabaseReader;
import io.redisreplicaset.datanode.keyspace.KeyspaceReader;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.memory.SnapshotEndedException;
import io.redisreplicaset.datanode.persistence.disk.SnapshotTarget;
import io.redisreplicaset.datanode.persistence.disk.WalkWorker;
import io.redisreplicaset.datanode.persistence.rdb.KeyWriter;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// One walk over all data as they were at an instant, which writes them out. This is the work of the second
/// thread; the owner of the data only looks how far it is.
///
/// ```
///   READING --all keys written--> STORING --the target has them--> OVER: whole
///      |                             '----------the disk refuses---> OVER: refused
///      '--the owner ended the snapshot, or cancelled the walk------> OVER: ended
/// ```
final class SnapshotWalk implements WalkWorker.Walk {
    enum Stage {
        READING,
        /// The data are not looked at any more.
        STORING,
        OVER
    }

    /// How a walk came to its end.
    sealed interface End {
        /// All data are where they should be.
        record Whole() implements End {}

        /// The data were taken away before all were written.
        record Ended() implements End {}

        record Refused(IOException why) implements End {}

        /// A fault of ours.
        record Fault(Throwable cause) implements End {}
    }

    private static final int BLOCK_BYTES = 256 * 1024;

    /// What a walk writes before it gives way again: some 50 microseconds of work, for which a client may wait.
    private static final int STRIDE_BYTES = 16 * 1024;

    /// The longest that a walk sleeps at a stretch, so that it notices what has changed.
    private static final long NAP_NANOS = 10_000_000;

    private final KeyspaceReader keyspace;
    private final KeyWriter writer;
    private final SnapshotTarget target;
    private final WalkWorker worker;
    private final Runnable news;

    // Of whoever walks.
    private int nextDatabase;
    private @Nullable DatabaseReader database;
    private boolean hasBegun;

    // Written by whoever walks, for the owner.
    private volatile Stage stage = Stage.READING;
    private volatile End end = new End.Ended();
    private volatile long keysWritten;
    private volatile long progress;

    // Written by the owner.
    private volatile long keyDelayNanos;
    private volatile boolean isHurried;
    private volatile boolean isCancelled;

    /// @param writer holds the head of the snapshot
    /// @param worker to pause and to give way
    /// @param news gives the owner a turn in which it looks at [#stage]
    SnapshotWalk(KeyspaceReader keyspace, KeyWriter writer, SnapshotTarget target, WalkWorker worker, Runnable news) {
        this.keyspace = keyspace;
        this.writer = writer;
        this.target = target;
        this.worker = worker;
        this.news = news;
    }

    // ------------------------------------------------------------------ the owner

    Stage stage() {
        return stage;
    }

    /// Once the walk is [Stage#OVER].
    End end() {
        return end;
    }

    long keysWritten() {
        return keysWritten;
    }

    /// Grows as long as the walk comes forward: where it doesn't, the disk hangs.
    long progress() {
        return progress;
    }

    /// A pause behind each key, for tests that need a save to take long.
    void keyDelay(long nanos) {
        keyDelayNanos = nanos;
    }

    /// From now on the walk gives way to nobody.
    void hurry() {
        isHurried = true;
    }

    /// The walk ends soon, and removes what it wrote. The owner ends the snapshot of the memory.
    void cancel() {
        isCancelled = true;
    }

    // ------------------------------------------------------------------ the second thread

    /// The first step begins the target, each further one writes a block, the last one ends it.
    @Override
    public boolean step() {
        try {
            switch (stage) {
                case READING -> read();
                case STORING -> {
                    target.end();
                    over(new End.Whole());
                }
                case OVER -> {}
            }
        } catch (SnapshotEndedException ended) {
            discard(new End.Ended());
        } catch (IOException refused) {
            discard(new End.Refused(refused));
        } catch (RuntimeException | Error fault) {
            discard(new End.Fault(fault));
        }
        return stage != Stage.OVER;
    }

    private void read() throws IOException {
        if (hasBegun) {
            writeBlock();
        } else {
            checkWanted();
            target.begin();
            hasBegun = true;
        }
    }

    private void writeBlock() throws IOException {
        boolean isLast = false;
        while (!isLast && writer.size() < BLOCK_BYTES) {
            isLast = writeStride();
            if (!isHurried) {
                worker.giveWay();
            }
        }
        checkWanted();
        target.write(writer.buffer(), writer.size());
        writer.drained();
        noteProgress();
        if (isLast) {
            stage = Stage.STORING;
            news.run();
        }
    }

    /// @return whether it was the last one
    private boolean writeStride() {
        long written = keysWritten;
        int until = writer.size() + STRIDE_BYTES;
        boolean isLast = false;
        while (!isLast && writer.size() < until) {
            if (writer.hasRest()) {
                writer.writeRest(STRIDE_BYTES);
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

    /// @return false behind the last key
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

    /// The delay can be set back while this sleeps.
    private void pause() {
        for (long slept = 0; slept < keyDelayNanos && !isCancelled; slept += NAP_NANOS) {
            worker.pause(Math.min(NAP_NANOS, keyDelayNanos - slept));
            noteProgress();
        }
    }

    private void noteProgress() {
        long next = progress + 1;
        progress = next;
    }

    private void checkWanted() {
        if (isCancelled) {
            throw new SnapshotEndedException();
        }
    }

    private void discard(End how) {
        target.discard();
        over(how);
    }

    private void over(End how) {
        end = how;
        stage = Stage.OVER;
        news.run();
    }
}
