package io.redisreplicaset.datanode.replication.backlog;

import io.redisreplicaset.datanode.replication.BacklogRange;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The replication backlog: the recent stream in memory, continued backwards by segments on disk.
///
/// Every disk problem has the same outcome: the segments are deleted, replicas that needed them become
/// [lost][BacklogReader#isLost], and a new log begins after a backoff. Main thread only.
public final class Backlog {
    /// Writers stop waiting for a disk that has not answered for this long.
    private static final Duration STALL = Duration.ofMillis(500);

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration BACKOFF = Duration.ofSeconds(10);

    /// Long enough for the next full sync to finish without a disk that returns wrong data.
    private static final Duration READ_ERROR_BACKOFF = Duration.ofMinutes(10);

    /// A streaming replica stays in memory up to 1/2 of [BacklogLimits#memoryBytes], so that a burst or a large value
    /// does not make it depend on the disk.
    private static final int BURST_DIVISOR = 2;

    private final ReplicationStream stream;
    private final WatchedStore store;
    private final DiskBudget budget;
    private final BacklogReach reach = new BacklogReach();
    private final List<BacklogReader> readers = new ArrayList<>();
    private BacklogLimits limits = BacklogLimits.OFF;
    private @Nullable SegmentLog log;
    private String error = "";
    private long retryNanos;
    private long lastNanos;

    public Backlog(ReplicationStream stream, SegmentStore segments) {
        this.stream = stream;
        this.store = new WatchedStore(segments);
        this.budget = new DiskBudget(store);
        stream.beforeClear(() -> {
            deleteLog();
            reach.clear();
        });
    }

    // ---- Reading

    /// The offsets available for a partial resync, or empty if the backlog is inactive.
    public Optional<BacklogRange> range() {
        return stream.range()
                .map(memory -> log == null
                        ? memory
                        : new BacklogRange(Math.min(log.firstOffset(), memory.firstOffset()), memory.endOffset()));
    }

    /// Opens a reader at `fromOffset`, which must be in [#range] or be the next offset to be written.
    public BacklogReader readerAt(long fromOffset) {
        BacklogReader reader = new BacklogReader(this, stream, fromOffset);
        reader.moveToMemory();
        if (reader.isLost() && log != null && log.contains(fromOffset)) {
            reader.moveTo(log);
        }
        readers.add(reader);
        return reader;
    }

    void closed(BacklogReader reader) {
        readers.remove(reader);
    }

    /// The first offset that a reader has yet to read.
    private long neededOffset() {
        long offset = stream.offset() + 1;
        for (int i = 0; i < readers.size(); i++) {
            offset = Math.min(offset, readers.get(i).nextOffset());
        }
        return offset;
    }

    /// The unread bytes of the reader that is furthest behind.
    public long maxLagBytes() {
        return stream.offset() + 1 - neededOffset();
    }

    // ---- Writing

    /// Passes new bytes to the disk, and frees the memory of those that are stored. Runs in every event-loop iteration.
    public void spill(long nowNanos) {
        lastNanos = nowNanos;
        store.advance(nowNanos);
        SegmentLog open = log;
        if (open == null) {
            return;
        }
        if (open.writeError().isPresent()) {
            fail(open.writeError().get(), BACKOFF);
            return;
        }
        open.write(budget.grantedBytes(), neededOffset());
        moveReadersToDisk(open, limits.memoryBytes() / BURST_DIVISOR);
    }

    private void moveReadersToDisk(SegmentLog open, long burstBytes) {
        for (int i = 0; i < readers.size(); i++) {
            BacklogReader reader = readers.get(i);
            long keptBytes = Math.max(stream.capacityBytes(), reader.hasRead() ? burstBytes : 0);
            if (reader.lagBytes() > keptBytes
                    && !reader.isOnDisk()
                    && reader.nextOffset() <= open.storedOffset()
                    && open.contains(reader.nextOffset())) {
                reader.moveTo(open);
            }
        }
    }

    /// Gives up a disk that has fallen too far behind. Call it before the stream allocates memory.
    public void keepWithinMemory() {
        dropUnwrittenAbove(limits.memoryBytes() + stream.largestWriteBytes());
    }

    /// Frees the memory that no replica depends on, and returns whether there was any.
    ///
    /// @param minUnwrittenBytes the gain for which a disk that lags is given up
    public boolean releaseMemory(long minUnwrittenBytes) {
        long before = stream.allocatedBytes();
        if (log != null) {
            moveReadersToDisk(log, 0);
        }
        if (stream.allocatedBytes() == before) {
            dropUnwrittenAbove(minUnwrittenBytes);
        }
        return stream.allocatedBytes() < before;
    }

    /// Giving up the disk frees nothing while a reader needs the unwritten bytes too.
    private void dropUnwrittenAbove(long bytes) {
        if (log != null
                && log.unwrittenBytes() > Math.max(bytes, stream.capacityBytes())
                && log.unwrittenBytes() > maxLagBytes()) {
            fail("the disk is slower than the writes, or a replica has kept the disk backlog full", BACKOFF);
        }
    }

    /// Frees the space of a whole snapshot at once, since no [#tick] runs during a blocking save.
    public void yieldToSave() {
        if (log != null && !log.trim(budget.bytesBesideSnapshot(limits), neededOffset())) {
            fail("a save needed the space of the segments", BACKOFF);
        }
    }

    /// Applies the limits, and checks the disk. Call it periodically.
    public void tick(BacklogLimits present, long nowNanos) {
        limits = present;
        lastNanos = nowNanos;
        if (!stream.hasBacklog()) {
            return;
        }
        boolean isNeeded =
                maxLagBytes() > stream.capacityBytes() || readers.stream().anyMatch(reader -> !reader.hasRead());
        budget.update(limits, diskBytes(), isNeeded, nowNanos);
        if (store.silentNanos() > TIMEOUT.toNanos()) {
            fail("the disk has not answered for " + TIMEOUT.toSeconds() + " s", BACKOFF);
        } else if (budget.grantedBytes() == 0) {
            deleteLog();
            error = "";
        } else if (log != null) {
            check(log);
        } else if ((error.isEmpty() || nowNanos - retryNanos >= 0) && !isStalled()) {
            log = new SegmentLog(store, stream.cursorAt(stream.firstOffset()));
        }
        range().ifPresent(range -> reach.sample(range, nowNanos));
    }

    private void check(SegmentLog open) {
        Optional<String> readError =
                readers.stream().flatMap(reader -> reader.readError().stream()).findFirst();
        open.trim(budget.retainedBytes(), neededOffset());
        if (readError.isPresent()) {
            fail(readError.get(), READ_ERROR_BACKOFF);
        } else if (open.bytes() > budget.grantedBytes()) {
            fail("the segments that a replica needed no longer fit on the disk", BACKOFF);
        } else if (open.storedOffset() >= open.firstOffset()) {
            error = "";
        }
    }

    private void fail(String cause, Duration backoff) {
        error = cause;
        retryNanos = lastNanos + backoff.toNanos();
        deleteLog();
    }

    private void deleteLog() {
        if (log != null) {
            SegmentLog deleted = log;
            log = null;
            readers.stream().filter(BacklogReader::isOnDisk).forEach(BacklogReader::moveToMemory);
            deleted.delete();
        }
    }

    // ---- Reporting

    long unstoredBytes() {
        return log == null ? Long.MAX_VALUE : stream.offset() - log.storedOffset();
    }

    /// How many of the reader's unread bytes the disk can hold, including those that it holds now.
    long diskCapacityFor(BacklogReader reader) {
        long storedBytes = reader.lagBytes() - reader.memoryBytes();
        if (log == null || isStalled()) {
            return storedBytes;
        }
        // The segment that the reader is in cannot be deleted in part.
        long granted = budget.grantedBytes();
        return Math.max(storedBytes, granted - granted / SegmentLog.SEGMENTS - 2L * SegmentStore.CHUNK_BYTES);
    }

    /// Whether the disk takes no more of the stream, for any replica, because this one still needs the oldest segment.
    public boolean isBlockedBy(BacklogReader reader) {
        return log != null
                && log.bytes() + SegmentStore.CHUNK_BYTES > budget.grantedBytes()
                && reader.nextOffset() < log.secondSegmentOffset();
    }

    /// Whether a write to the disk is about to free memory.
    public boolean isSpilling() {
        return log != null && log.isWriting() && !isStalled();
    }

    public boolean isStalled() {
        return store.silentNanos() > STALL.toNanos();
    }

    public long reachSeconds(long nowNanos) {
        return reach.seconds(nowNanos);
    }

    public long diskBytes() {
        return log == null ? 0 : log.bytes();
    }

    public long diskLimitBytes() {
        return log == null ? 0 : budget.grantedBytes();
    }

    /// Why the backlog has fallen back to memory; empty if it has not.
    public String diskError() {
        if (!budget.lacksSpace()) {
            return error;
        }
        return "no space is left beside 64 MiB and a snapshot, on the disk"
                + (limits.directoryBytes() == 0
                        ? ""
                        : " or within dir-max-size (" + limits.directoryBytes() + " bytes)");
    }
}
