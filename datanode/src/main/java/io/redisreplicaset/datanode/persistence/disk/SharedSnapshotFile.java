package io.redisreplicaset.datanode.persistence.disk;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// An RDB file shared by a save and full syncs: it can replace the node's RDB, and replicas read it while it is
/// written.
///
/// ```
///   writer:  begin --> write… --> end     saved: fsync, rename       not saved: unlinked from the start
///                        '--disk error--> if replicas are reading: continues in memory, and is not saved
///   main:    SnapshotTail, SnapshotTail, …
/// ```
/// So a full disk does not prevent a full sync, provided that the RDB is small enough for the in-memory fallback.
public final class SharedSnapshotFile implements SnapshotTarget {
    /// The size limit of the in-memory fallback after a disk error.
    static final long MAX_BYTES_IN_MEMORY = 64 * 1024 * 1024;

    /// A placeholder name for a snapshot that is not saved. No file ever gets it.
    private static final String NOT_KEPT = "none.rdb";

    private final SnapshotDisk disk;
    private final Path directory;
    private final Path memoryDirectory;
    private final AtomicBoolean isNotifyPending = new AtomicBoolean();

    /// The readers of this file. The main thread adds them; the snapshot thread only checks whether there are any.
    private final List<SnapshotTail> tails = new CopyOnWriteArrayList<>();

    /// The file name to save the snapshot under; null if it is not saved.
    private volatile @Nullable String keptAs;

    private volatile @Nullable IOException refusal;
    private volatile long length;
    private volatile boolean isComplete;

    /// The channel from which the RDB is read for replicas. It changes if a disk error moves the RDB to tmpfs. The
    /// old channel then stays open, since a reader may still be using it.
    private volatile @Nullable FileChannel source;

    /// All channels opened for reading the RDB. They are closed when the last reader finishes. Synchronize on this
    /// list to access it.
    private final List<FileChannel> sources = new ArrayList<>();

    private int readers;

    /// The temporary RDB file being written, or null. Snapshot thread only.
    private @Nullable SnapshotFile file;

    SharedSnapshotFile(SnapshotDisk disk, Path directory, Path memoryDirectory) {
        this.disk = disk;
        this.directory = directory;
        this.memoryDirectory = memoryDirectory;
    }

    // ---- Requesting a save and adding readers, on the main thread

    /// Requests that the finished snapshot replace the named file. Call it before writing starts.
    public void saveAs(String fileName) {
        keptAs = fileName;
    }

    /// Stops this snapshot from replacing the node's RDB file. If the rename has already started, it may still
    /// complete, but it cannot overwrite a later snapshot.
    public void cancelSave() {
        keptAs = null;
    }

    /// The disk error that prevented saving the file; null if there was none.
    public @Nullable IOException refusal() {
        return refusal;
    }

    /// Opens a reader at the start of this file. Call it before the snapshot job starts, or while another reader is
    /// open.
    ///
    /// @param hasMore called on the main thread when more data is available or the file has ended
    public SnapshotTail tail(Runnable hasMore) {
        SnapshotTail tail = new SnapshotTail(this, disk, hasMore);
        tails.add(tail);
        synchronized (sources) {
            readers++;
        }
        return tail;
    }

    // ---- Writing the RDB file, on the snapshot thread

    @Override
    public void begin() throws IOException {
        try {
            open(directory);
        } catch (IOException refused) {
            fallBackToMemory(refused);
        }
    }

    private void open(Path where) throws IOException {
        String name = keptAs;
        SnapshotFile opened = disk.open(where, name == null ? NOT_KEPT : name);
        file = opened;
        if (!tails.isEmpty()) {
            openForReaders(opened);
        }
        if (name == null) {
            // A save cannot join later, and readers that do share the open channel.
            opened.unlink();
        }
    }

    private void openForReaders(SnapshotFile opened) throws IOException {
        FileChannel readable = FileChannel.open(opened.temporary(), StandardOpenOption.READ);
        synchronized (sources) {
            sources.add(readable);
        }
        source = readable;
        closeUnread();
    }

    @Override
    public void write(byte[] bytes, int count) throws IOException {
        SnapshotFile open = opened();
        IOException before = refusal;
        if (before != null && length + count > MAX_BYTES_IN_MEMORY) {
            throw before;
        }
        try {
            open.write(Unpooled.wrappedBuffer(bytes, 0, count));
        } catch (IOException refused) {
            fallBackToMemory(refused);
            opened().write(Unpooled.wrappedBuffer(bytes, 0, count));
        }
        long written = length + count;
        length = written;
        notifyTails();
    }

    private SnapshotFile opened() {
        SnapshotFile open = file;
        if (open == null) {
            throw new IllegalStateException("the snapshot file is not open");
        }
        return open;
    }

    /// After a disk error, moves the RDB to tmpfs so that running full syncs can finish.
    ///
    /// @throws IOException the given error, if no replica is reading or the snapshot is too large for memory
    private void fallBackToMemory(IOException refused) throws IOException {
        boolean isInMemory = refusal != null;
        refusal = refused;
        FileChannel before = source;
        discardFile();
        if (isInMemory || !hasReaders() || length > MAX_BYTES_IN_MEMORY) {
            throw refused;
        }
        keptAs = null;
        open(memoryDirectory);
        long copied = 0;
        while (before != null && copied < length) {
            ByteBuf block = Unpooled.buffer(SnapshotTail.BLOCK_BYTES);
            int read = block.writeBytes(before, copied, (int) Math.min(SnapshotTail.BLOCK_BYTES, length - copied));
            if (read <= 0) {
                throw refused;
            }
            opened().write(block);
            copied += read;
        }
    }

    private boolean hasReaders() {
        synchronized (sources) {
            return readers > 0;
        }
    }

    @Override
    public void end() throws IOException {
        isComplete = true;
        notifyTails();
        if (keptAs != null) {
            keep(opened());
        }
        discardFile();
    }

    private void keep(SnapshotFile open) throws IOException {
        try {
            open.sync();
            if (keptAs != null) {
                open.commit();
                disk.ended(open);
                file = null;
            }
        } catch (IOException refused) {
            // Saving failed, but replicas that have the file open can still read it.
            refusal = refused;
            if (!hasReaders()) {
                discardFile();
                throw refused;
            }
        }
    }

    @Override
    public void discard() {
        discardFile();
        notifyTails();
    }

    private void discardFile() {
        SnapshotFile open = file;
        if (open != null) {
            open.discard();
            disk.ended(open);
            file = null;
        }
    }

    /// Notifies the readers on the main thread. At most one notification is queued, however fast the file grows.
    private void notifyTails() {
        if (!tails.isEmpty() && !isNotifyPending.getAndSet(true)) {
            disk.mainThread().execute(() -> {
                isNotifyPending.set(false);
                tails.forEach(SnapshotTail::notifyReader);
            });
        }
    }

    // ---- Reading the RDB file for replicas

    /// The number of bytes written so far, and so available to readers.
    long length() {
        return length;
    }

    /// The disk space that this file takes without a directory entry.
    public long unlinkedBytes() {
        return keptAs == null ? length : 0;
    }

    /// Whether the snapshot has been written completely.
    boolean isComplete() {
        return isComplete;
    }

    /// Reads from offset `from` until the buffer holds `count` bytes. Runs on the disk thread.
    void read(long from, ByteBuf into, int count) throws IOException {
        FileChannel open = source;
        while (open != null && into.readableBytes() < count) {
            int read = into.writeBytes(open, from + into.readableBytes(), count - into.readableBytes());
            if (read < 0) {
                throw new IOException("the snapshot for replicas ends at " + (from + into.readableBytes())
                        + ", expected " + length + " bytes");
            }
        }
    }

    /// Called when a reader closes. The last one closes the channels.
    void readerClosed() {
        synchronized (sources) {
            readers--;
        }
        closeUnread();
    }

    private void closeUnread() {
        synchronized (sources) {
            if (readers > 0) {
                return;
            }
            sources.forEach(SystemVolume::closeQuietly);
            sources.clear();
        }
    }
}
