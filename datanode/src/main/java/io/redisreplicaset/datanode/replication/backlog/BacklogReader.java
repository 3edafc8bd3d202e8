package io.redisreplicaset.datanode.replication.backlog;

import io.netty.buffer.ByteBuf;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One replica's position in the [Backlog]. It keeps all later bytes in memory or on disk, so it must be closed.
public final class BacklogReader {
    private final Backlog backlog;
    private final ReplicationStream stream;
    private long nextOffset;
    private boolean hasRead;

    // At most one of the two is set. With neither, the reader is lost or closed.
    private ReplicationStream.@Nullable Cursor memory;
    private @Nullable ReadAhead disk;

    BacklogReader(Backlog backlog, ReplicationStream stream, long fromOffset) {
        this.backlog = backlog;
        this.stream = stream;
        this.nextOffset = fromOffset;
    }

    /// The offset of the next byte to read.
    public long nextOffset() {
        return nextOffset;
    }

    /// The number of unread bytes.
    public long lagBytes() {
        return stream.offset() - nextOffset + 1;
    }

    /// The number of unread bytes that are not on disk.
    public long memoryBytes() {
        return Math.min(lagBytes(), backlog.unstoredBytes());
    }

    /// See [Backlog#diskCapacityFor].
    public long diskCapacityBytes() {
        return backlog.diskCapacityFor(this);
    }

    /// Whether the next bytes are gone, because the disk has failed or had to be freed.
    public boolean isLost() {
        return memory == null && disk == null;
    }

    /// Returns the next bytes up to `lastOffset`, which the caller releases. Returns null if there are none, or if the
    /// disk has yet to deliver them; the event loop wakes when it does.
    public @Nullable ByteBuf nextUpTo(long lastOffset) {
        hasRead = true;
        if (disk != null && nextOffset >= stream.firstOffset()) {
            moveToMemory();
        }
        ByteBuf slice = null;
        if (memory != null) {
            slice = memory.nextUpTo(lastOffset);
        } else if (disk != null && nextOffset <= lastOffset) {
            slice = disk.next(lastOffset - nextOffset + 1);
        }
        if (slice != null) {
            nextOffset += slice.readableBytes();
        }
        return slice;
    }

    /// False while the replica is in its full sync.
    boolean hasRead() {
        return hasRead;
    }

    boolean isOnDisk() {
        return disk != null;
    }

    Optional<String> readError() {
        return disk == null ? Optional.empty() : disk.error();
    }

    /// Continues in memory, or becomes lost if the next byte is no longer there.
    void moveToMemory() {
        release();
        if (nextOffset >= stream.firstOffset()) {
            memory = stream.cursorAt(nextOffset);
        }
    }

    void moveTo(SegmentLog log) {
        release();
        disk = new ReadAhead(log, stream.allocator(), nextOffset);
    }

    private void release() {
        if (memory != null) {
            memory.close();
            memory = null;
        }
        if (disk != null) {
            disk.close();
            disk = null;
        }
    }

    public void close() {
        release();
        backlog.closed(this);
    }
}
