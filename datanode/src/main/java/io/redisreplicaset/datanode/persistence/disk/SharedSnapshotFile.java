package io.redisreplicaset.datanode.persistence.disk;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// One snapshot for all who need one: it takes the place of the node's own, and replicas get it from there while
/// it is still being written.
///
/// ```
///   writer:  begin --> write… --> end     kept: fsync, rename        not kept: its name goes, readers have it open
///                        '--the disk refuses--> where replicas wait: goes on in memory, and is not kept
///   owner:   SnapshotTail, SnapshotTail, …
/// ```
/// So a full disk keeps nobody from getting a copy, as long as that is not too large for memory.
public final class SharedSnapshotFile implements SnapshotTarget {
    /// What may go to memory where the disk refuses.
    static final long MAX_BYTES_IN_MEMORY = 64 * 1024 * 1024;

    /// The name of a file that is not to be kept: it never gets it.
    private static final String NOT_KEPT = "none.rdb";

    private final SnapshotDisk disk;
    private final Path folder;
    private final Path memoryFolder;
    private final AtomicBoolean hasNews = new AtomicBoolean();

    /// The owner's thread adds tails; the thread that writes only looks whether there are any.
    private final List<SnapshotTail> tails = new CopyOnWriteArrayList<>();

    /// The name under which it is kept; null where it isn't.
    private volatile @Nullable String keptAs;

    private volatile @Nullable IOException refusal;
    private volatile long length;
    private volatile boolean isWhole;

    /// What tails read. A channel that was replaced stays open until all have gone: one may be reading.
    private volatile @Nullable FileChannel source;

    /// Guarded by itself: channels to be closed when nobody reads any more.
    private final List<FileChannel> sources = new ArrayList<>();

    private int readers;

    /// Of the writer.
    private @Nullable SnapshotFile file;

    SharedSnapshotFile(SnapshotDisk disk, Path folder, Path memoryFolder) {
        this.disk = disk;
        this.folder = folder;
        this.memoryFolder = memoryFolder;
    }

    // ------------------------------------------------------------------ the owner

    /// It is to take the place of the file of this name. To be told before it begins.
    public void keepAs(String fileName) {
        keptAs = fileName;
    }

    /// It need not take anything's place any more. Where the disk is just about to put it there it may still do
    /// so: what is written after this comes after that too.
    public void keepNot() {
        keptAs = null;
    }

    /// Why it was not kept though it should be; null where that is not so.
    public @Nullable IOException refusal() {
        return refusal;
    }

    /// A reader of this file from its first byte on. Ask for it before the walk begins, or while another tail is open.
    ///
    /// @param hasMore called on the owner's thread when there is something to be taken, or the end
    public SnapshotTail tail(Runnable hasMore) {
        SnapshotTail tail = new SnapshotTail(this, disk, hasMore);
        tails.add(tail);
        synchronized (sources) {
            readers++;
        }
        return tail;
    }

    // ------------------------------------------------------------------ the writer

    @Override
    public void begin() throws IOException {
        try {
            open(folder);
        } catch (IOException refused) {
            goOnInMemory(refused);
        }
    }

    private void open(Path where) throws IOException {
        String name = keptAs;
        SnapshotFile opened = disk.open(where, name == null ? NOT_KEPT : name);
        file = opened;
        if (tails.isEmpty()) {
            return;
        }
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
            goOnInMemory(refused);
            opened().write(Unpooled.wrappedBuffer(bytes, 0, count));
        }
        long written = length + count;
        length = written;
        tellTails();
    }

    private SnapshotFile opened() {
        SnapshotFile open = file;
        if (open == null) {
            throw new IllegalStateException("the snapshot was not begun, or is over");
        }
        return open;
    }

    /// @throws IOException nobody needs that, or it is too much: the one that was given
    private void goOnInMemory(IOException refused) throws IOException {
        boolean isInMemory = refusal != null;
        refusal = refused;
        FileChannel before = source;
        discardFile();
        if (isInMemory || !hasReaders() || length > MAX_BYTES_IN_MEMORY) {
            throw refused;
        }
        keptAs = null;
        open(memoryFolder);
        // Nobody else is to find it there, now or after the end of this process.
        Files.deleteIfExists(opened().temporary());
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
        isWhole = true;
        tellTails();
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
            // Whoever has it open can read it all the same.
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
        tellTails();
    }

    private void discardFile() {
        SnapshotFile open = file;
        if (open != null) {
            open.discard();
            disk.ended(open);
            file = null;
        }
    }

    /// At most one message is under way to the owner, however fast the file grows.
    private void tellTails() {
        if (!tails.isEmpty() && !hasNews.getAndSet(true)) {
            disk.owner().execute(() -> {
                hasNews.set(false);
                tails.forEach(SnapshotTail::tellReader);
            });
        }
    }

    // ------------------------------------------------------------------ the readers

    /// Bytes that can be read.
    long length() {
        return length;
    }

    /// Whether no more will come.
    boolean isWhole() {
        return isWhole;
    }

    /// Reads what is there of so many bytes, on the disk's thread.
    void read(long from, ByteBuf into, int count) throws IOException {
        FileChannel open = source;
        while (open != null && into.readableBytes() < count) {
            int read = into.writeBytes(open, from + into.readableBytes(), count - into.readableBytes());
            if (read < 0) {
                throw new IOException("the snapshot for replicas ends at " + (from + into.readableBytes()) + ", wanted "
                        + length + " bytes");
            }
        }
    }

    /// A reader has gone.
    void left() {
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
            for (FileChannel open : sources) {
                try {
                    open.close();
                } catch (IOException readingIsOverAnyway) {
                    // Nothing was written to it.
                }
            }
            sources.clear();
        }
    }
}
