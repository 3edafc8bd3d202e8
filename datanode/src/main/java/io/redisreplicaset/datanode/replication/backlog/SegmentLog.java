package io.redisreplicaset.datanode.replication.backlog;

import static io.redisreplicaset.datanode.replication.backlog.SegmentStore.CHUNK_BYTES;

import io.netty.buffer.ByteBuf;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;

/// A contiguous range of the replication stream in segments. It grows at its end and is trimmed at its start.
///
/// A cursor pins the bytes that have not been passed to the store, so the log and the memory never leave a gap.
final class SegmentLog {
    private static final int MAX_CHUNKS_IN_FLIGHT = 8;

    /// A full log has about this many segments, each an open file.
    static final int SEGMENTS = 32;

    private final SegmentStore store;
    private final ReplicationStream.Cursor unwritten;

    /// The first offset of each segment.
    private final TreeSet<Long> segments = new TreeSet<>();

    private long storedOffset;
    private int chunksInFlight;
    private Optional<String> writeError = Optional.empty();

    SegmentLog(SegmentStore store, ReplicationStream.Cursor from) {
        this.store = store;
        this.unwritten = from;
        this.storedOffset = from.nextOffset() - 1;
    }

    long firstOffset() {
        return segments.isEmpty() ? unwritten.nextOffset() : segments.first();
    }

    long secondSegmentOffset() {
        return Objects.requireNonNullElse(segments.higher(firstOffset()), unwritten.nextOffset());
    }

    /// The last offset whose write has succeeded.
    long storedOffset() {
        return storedOffset;
    }

    long bytes() {
        return unwritten.nextOffset() - firstOffset();
    }

    long unwrittenBytes() {
        return unwritten.available();
    }

    boolean isWriting() {
        return chunksInFlight > 0;
    }

    Optional<String> writeError() {
        return writeError;
    }

    /// Writes the complete chunks that fit into `limitBytes`. Old segments make way, unless they reach `neededOffset`.
    void write(long limitBytes, long neededOffset) {
        while (unwritten.available() >= CHUNK_BYTES
                && chunksInFlight < MAX_CHUNKS_IN_FLIGHT
                && trim(limitBytes - CHUNK_BYTES, neededOffset)) {
            if (segments.isEmpty() || unwritten.nextOffset() - segments.last() >= limitBytes / SEGMENTS) {
                segments.add(unwritten.nextOffset());
            }
            writeChunk();
        }
    }

    private void writeChunk() {
        long lastOffset = unwritten.nextOffset() + CHUNK_BYTES - 1;
        List<ByteBuf> slices = new ArrayList<>();
        for (ByteBuf slice = unwritten.nextUpTo(lastOffset); slice != null; slice = unwritten.nextUpTo(lastOffset)) {
            slices.add(slice);
        }
        chunksInFlight++;
        store.append(segments.last(), slices, error -> {
            slices.forEach(ByteBuf::release);
            chunksInFlight--;
            writeError = writeError.or(() -> error);
            if (writeError.isEmpty()) {
                storedOffset = lastOffset;
            }
        });
    }

    /// Deletes segments that end before `neededOffset` until the log fits, and returns whether it does.
    boolean trim(long limitBytes, long neededOffset) {
        while (bytes() > limitBytes && !segments.isEmpty() && secondSegmentOffset() <= neededOffset) {
            store.delete(segments.removeFirst());
        }
        return bytes() <= limitBytes;
    }

    /// Whether `offset` can be read. Its write may be pending, since the store keeps the order.
    boolean contains(long offset) {
        return offset >= firstOffset() && offset < unwritten.nextOffset();
    }

    /// The position of `offset` within its chunk.
    int positionInChunk(long offset) {
        return (int) ((offset - firstOffset()) % CHUNK_BYTES);
    }

    /// Reads the chunk that contains `offset`.
    void read(long offset, ByteBuf target, Consumer<Optional<String>> done) {
        long segment = Objects.requireNonNull(segments.floor(offset));
        store.read(segment, (int) ((offset - segment) / CHUNK_BYTES), target, done);
    }

    void delete() {
        trim(0, Long.MAX_VALUE);
        unwritten.close();
    }
}
