package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.TreeCursor;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A mutable view of a stream's idempotent IDs. Main thread only.
public final class IdempotencyTable extends IdempotencyReader {
    /// Each new ID removes at most this many expired ones, so that they drain without stalling a command.
    private static final int MAX_EXPIRED_AT_ONCE = 16;

    private static final List<Index> INDEXES = List.of(BY_NAME, BY_PRODUCER, BY_AGE);

    private final Memory memory;

    IdempotencyTable(Memory memory, int root) {
        super(memory, root);
        this.memory = memory;
    }

    private OptionalTree tree(Index index) {
        return new OptionalTree(memory, memory.at(root) + index.offset());
    }

    /// Returns the entry that a message became, or null if its ID is unknown or has expired.
    public @Nullable StreamId entryOf(byte[] producer, byte[] message, long nowMillis) {
        int record = find(new IdempotentId(producer, message, StreamId.FIRST));
        if (record == 0) {
            return null;
        }
        IdempotentId found = IdempotentId.read(memory, record);
        return header().hasExpired(found, nowMillis) ? null : found.entry();
    }

    private int find(IdempotentId id) {
        int record = tree(BY_NAME).firstAfter(BY_NAME.seekTo(memory, id));
        return record != 0 && BY_NAME.order().compare(IdempotentId.read(memory, record), id) == 0 ? record : 0;
    }

    /// Adds or replaces an ID. A producer that exceeds the maximum size loses its oldest one.
    public void put(IdempotentId id) {
        int replaced = find(id);
        if (replaced != 0) {
            remove(replaced);
        }
        int record = id.store(memory);
        INDEXES.forEach(index -> tree(index).add(index.seekTo(memory, id), 0, record));
        countBytes(memory.sizeOf(record));
        evictBeyondMaxSize(id.producer());
    }

    private void evictBeyondMaxSize(byte[] producer) {
        OptionalTree tree = tree(BY_PRODUCER);
        TreeCursor oldest = cursorAt(BY_PRODUCER, new IdempotentId(producer, new byte[0], StreamId.FIRST));
        long maxSize = header().maxSize();
        if (tree.size() - oldest.position() > maxSize) {
            IdempotentId beyond = IdempotentId.read(memory, tree.at(oldest.position() + maxSize));
            if (Arrays.equals(beyond.producer(), producer)) {
                remove(oldest.record());
            }
        }
    }

    private TreeCursor cursorAt(Index index, IdempotentId id) {
        return Objects.requireNonNull(tree(index).cursor(index.seekTo(memory, id)));
    }

    public void removeSomeExpired(long nowMillis) {
        for (int i = 0; i < MAX_EXPIRED_AT_ONCE; i++) {
            int oldest = tree(BY_AGE).first();
            if (oldest == 0 || !header().hasExpired(IdempotentId.read(memory, oldest), nowMillis)) {
                return;
            }
            remove(oldest);
        }
    }

    private void remove(int record) {
        IdempotentId id = IdempotentId.read(memory, record);
        INDEXES.forEach(index -> tree(index).remove(index.seekTo(memory, id)));
        countBytes(-memory.sizeOf(record));
        memory.free(record);
    }

    // ---- Managing the table's memory

    private void countBytes(long more) {
        long at = memory.at(root) + RECORD_BYTES;
        memory.willWrite(at, Long.BYTES);
        memory.putLong(at, memory.getLong(at) + more);
    }

    long bytes() {
        OptionalTree tree = tree(BY_AGE);
        return memory.sizeOf(root)
                + memory.getLong(memory.at(root) + RECORD_BYTES)
                + INDEXES.size() * (tree.bytes() + tree.size() * OptionalTree.BYTES_PER_ENTRY);
    }

    /// @return whether the table is completely freed
    boolean freeIncrementally(int maxEntries) {
        boolean isEmpty = tree(BY_NAME).freeIncrementally(maxEntries, _ -> {})
                && tree(BY_PRODUCER).freeIncrementally(maxEntries, _ -> {})
                && tree(BY_AGE).freeIncrementally(maxEntries, memory::free);
        if (isEmpty) {
            memory.free(root);
        }
        return isEmpty;
    }

    /// Performs one defragmentation step. The cursor has the number of a tree in its high half, and the position
    /// in that tree in its low half.
    ///
    /// @param from 0, then the result of the previous call
    /// @return the cursor for the next step, or 0 when done
    long compact(long from) {
        long number = from >>> Integer.SIZE;
        Index index = INDEXES.get((int) number);
        long next = tree(index).compact(from & 0xFFFF_FFFFL, 1, index.equals(BY_AGE) ? this::move : record -> record);
        return next != 0 ? (number << Integer.SIZE) | next : ((number + 1) % INDEXES.size()) << Integer.SIZE;
    }

    /// Moves a record out of sparse memory, and updates each tree except [#BY_AGE].
    private int move(int record) {
        if (!memory.isSparse(record)) {
            return record;
        }
        IdempotentId id = IdempotentId.read(memory, record);
        TreeCursor byProducer = cursorAt(BY_PRODUCER, id);
        int moved = tree(BY_NAME).move(BY_NAME.seekTo(memory, id), record);
        byProducer.replace(0, moved, 1);
        return moved;
    }
}
