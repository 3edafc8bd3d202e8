package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.engine.snapshot.SnapshotFailure;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotPriority;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotScheduler;
import io.redisreplicaset.datanode.persistence.disk.SnapshotTarget;
import io.redisreplicaset.datanode.slots.SlotSet;
import io.redisreplicaset.datanode.text.Ascii;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The snapshot job of a migration. It passes its output to the main thread through a bounded queue, so it runs at
/// the speed of the target.
final class SlotScan implements SnapshotScheduler.Listener {
    private static final int MAX_QUEUED_CHUNKS = 3;
    private static final long CANCEL_CHECK_MILLIS = 10;

    private final ShardParts parts;
    private final SlotKeyWriter writer;
    private final Consumer<String> onFailure;
    private final BlockingQueue<byte[]> chunks = new ArrayBlockingQueue<>(MAX_QUEUED_CHUNKS);
    private volatile boolean isCancelled;
    private volatile long keys;
    private boolean isWritten;

    SlotScan(ShardParts parts, SlotSet slots, Consumer<String> onFailure) {
        this.parts = parts;
        this.writer = new SlotKeyWriter(slots);
        this.onFailure = onFailure;
    }

    /// Takes the snapshot. Call it between two commands, while no snapshot job is running.
    void start() {
        writer.command(Ascii.bytes("FUNCTION"), Ascii.bytes("FLUSH"));
        parts.dataset().functions().write(writer);
        parts.dataset().runtimeState().forEachScript(writer::command);
        parts.snapshots().beginFor(this, SnapshotPriority.PREEMPTIBLE, writer, new QueueTarget());
    }

    /// Returns the next chunk, or null if none is ready.
    byte @Nullable [] poll() {
        return chunks.poll();
    }

    boolean isDrained() {
        return isWritten && chunks.isEmpty();
    }

    long keys() {
        return keys;
    }

    void cancel() {
        isCancelled = true;
        parts.snapshots().leave(this);
    }

    @Override
    public void written() {
        isWritten = true;
    }

    @Override
    public void failed(SnapshotFailure why) {
        isCancelled = true;
        // The scheduler blames the disk for any job that makes no progress.
        String reason = why.kind() == SnapshotFailure.Kind.DISK ? "the target stopped reading" : why.reason();
        onFailure.accept("the source's snapshot ended early: " + reason);
    }

    /// Runs on the snapshot thread.
    private final class QueueTarget implements SnapshotTarget {
        @Override
        public void begin() {}

        @Override
        public void write(byte[] bytes, int length) throws IOException {
            for (int from = 0; from < length; from += SlotExport.MAX_CHUNK_BYTES) {
                put(Arrays.copyOfRange(bytes, from, Math.min(length, from + SlotExport.MAX_CHUNK_BYTES)));
                // The empty task wakes the event loop. If earlier chunks are queued, the target's reply will.
                if (chunks.size() == 1) {
                    parts.mainThread().execute(() -> {});
                }
            }
            keys = writer.writtenKeys();
        }

        private void put(byte[] chunk) throws IOException {
            try {
                while (!isCancelled) {
                    if (chunks.offer(chunk, CANCEL_CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
                        return;
                    }
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            throw new InterruptedIOException("the slot migration was cancelled");
        }

        @Override
        public void end() {}

        @Override
        public void discard() {}
    }
}
