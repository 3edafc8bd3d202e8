package io.redisreplicaset.datanode.persistence.disk;

import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// A [SnapshotFile] that the disk thread writes. The main thread queues blocks while [#isWritable], and never waits.
///
/// ```
///   add… --> commit --> committed     or at any time: failed (listener is called), discard (no callback)
/// ```
public final class BackgroundSnapshotFile {
    /// The queue size at which the caller must stop adding blocks.
    private static final long MAX_QUEUED_BYTES = 4 * 1024 * 1024;

    /// Receives the file's events on the main thread. The last call is either `committed` or `failed`.
    public interface Listener {
        /// Called when [#isWritable] becomes true again.
        void onWritable();

        /// Called once the file is fsynced and has its final name.
        void committed();

        /// Called if writing failed. The previous file is untouched.
        void failed(String reason);
    }

    private final SnapshotDisk disk;
    private final Listener listener;
    private final AtomicLong queuedBytes = new AtomicLong();

    /// Whether the file was committed, failed or discarded, after which the listener is not called. Main thread only.
    private boolean isOver;

    /// Whether the file was never created, because the disk is hung.
    private final boolean isRefused;

    /// Set by `discard`, so that the disk thread skips the queued writes.
    private volatile boolean isDiscarded;

    /// The temporary file being written; null before it is created and after it is finished. Disk thread only.
    private @Nullable SnapshotFile file;

    private boolean isBroken;

    BackgroundSnapshotFile(SnapshotDisk disk, String directory, String fileName, Listener listener) {
        this.disk = disk;
        this.listener = listener;
        this.isRefused = !disk.mayBeginFile();
        if (isRefused) {
            notifyListener(() -> refused("the disk is not responding"));
        } else {
            onDisk(() -> file = disk.create(directory, fileName));
        }
    }

    /// Whether the write queue can accept another block.
    public boolean isWritable() {
        return queuedBytes.get() < MAX_QUEUED_BYTES;
    }

    /// Queues a block, and releases it once it is written.
    public void add(ByteBuf block) {
        if (isRefused) {
            block.release();
            return;
        }
        int size = block.readableBytes();
        queuedBytes.addAndGet(size);
        disk.worker().execute(() -> {
            SnapshotFile open = file;
            if (open == null || isBroken || isDiscarded) {
                block.release();
            } else {
                run(() -> open.write(block));
            }
            long before = queuedBytes.getAndAdd(-size);
            if (before >= MAX_QUEUED_BYTES && before - size < MAX_QUEUED_BYTES) {
                notifyListener(listener::onWritable);
            }
        });
    }

    /// Queues the fsync and the rename to the final name. Call it after the last block.
    public void commit() {
        onDisk(() -> {
            SnapshotFile open = file;
            if (open != null && !isDiscarded) {
                open.commit();
                disk.ended(open);
                file = null;
                notifyListener(() -> {
                    isOver = true;
                    listener.committed();
                });
            }
        });
    }

    /// Cancels the write and deletes the partial file. The listener is not called again. If the final rename has
    /// already started, it may still complete, but it cannot overwrite a later snapshot.
    public void discard() {
        isOver = true;
        isDiscarded = true;
        disk.worker().execute(this::remove);
    }

    private void onDisk(DiskWorker.Work work) {
        disk.worker().execute(() -> {
            if (!isBroken) {
                run(work);
            }
        });
    }

    private void run(DiskWorker.Work work) {
        try {
            work.run();
        } catch (IOException failure) {
            isBroken = true;
            remove();
            notifyListener(() -> refused(String.valueOf(failure.getMessage())));
        }
    }

    private void refused(String what) {
        isOver = true;
        listener.failed(what);
    }

    private void remove() {
        SnapshotFile open = file;
        if (open != null) {
            open.discard();
            disk.ended(open);
            file = null;
        }
    }

    private void notifyListener(Runnable event) {
        Executor mainThread = disk.mainThread();
        mainThread.execute(() -> {
            if (!isOver) {
                event.run();
            }
        });
    }
}
