package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.Listpack;
import io.redisreplicaset.datanode.structure.ListpackBatch;
import io.redisreplicaset.datanode.structure.TreeAppender;
import io.redisreplicaset.datanode.structure.TreeCursor;
import io.redisreplicaset.datanode.structure.TreeIterator;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/// A stream's entries: a mutable tree of [StreamNode] listpacks, keyed by base id. Main thread only.
final class StreamNodeTree {
    /// The number of integers (counts, flags and id parts) that a stream node's header and one entry add to a listpack.
    private static final int MAX_NUMBERS = 8;

    private final ValueParts parts;
    private final Memory memory;
    private final OptionalTree tree;

    /// @param slot the off-heap address where the stream keeps its pointer to this tree
    StreamNodeTree(ValueParts parts, long slot) {
        this.parts = parts;
        this.memory = parts.memory();
        this.tree = new OptionalTree(memory, slot);
    }

    // ---- Reading ranges of stream entries

    StreamEntries entries(StreamId from, StreamId to, boolean isBackwards) {
        TreeCursor cursor = tree.cursor((isBackwards ? to : from).seekAfter(memory));
        IntSupplier nodes;
        if (cursor == null) {
            nodes = StreamEntries.NO_NODES;
        } else if (isBackwards) {
            nodes = () -> cursor.previous() ? cursor.record() : 0;
        } else {
            cursor.previous(); // the range may start inside the preceding stream node
            nodes = () -> takeNext(cursor);
        }
        return new StreamEntries(memory, nodes, from, to, isBackwards);
    }

    private static int takeNext(TreeCursor cursor) {
        if (cursor.isAtEnd()) {
            return 0;
        }
        int record = cursor.record();
        cursor.next();
        return record;
    }

    /// The id of the entry that started the first stream node, even if it was deleted since. Null if the stream has
    /// no nodes.
    @Nullable
    StreamId base() {
        int first = tree.first();
        return first == 0 ? null : StreamId.read(memory, memory.at(first));
    }

    // ---- Appending entries and stream nodes

    /// Appends an entry.
    ///
    /// @param ranges the offset and length in `buffer` of each field and value, alternating
    void add(StreamId id, byte[] buffer, int[] ranges) {
        long bytes = 0;
        for (int i = 1; i < ranges.length; i += 2) {
            bytes += ranges[i];
        }
        int last = tree.last();
        if (last != 0) {
            Listpack packed = packed(last);
            StreamNode node = new StreamNode(StreamId.read(memory, memory.at(last)), packed);
            long living = node.liveCount();
            if (parts.limits().packsInStream(living + node.deleted(), packed.length() + bytes)) {
                boolean hasFirstFields = node.fields() == ranges.length / 4
                        && packed.has(node.fieldsAt(), addFields(elements(ranges, bytes), buffer, ranges));
                packed.appendWithSpare(
                        addEntry(elements(ranges, bytes), id, node.base(), buffer, ranges, hasFirstFields));
                packed.replace(packed.first(), parts.elements(1, 0).add(living + 1));
                updateListpack(last, packed);
                return;
            }
            packed.fit();
            updateListpack(last, packed);
        }
        ListpackBatch head = elements(ranges, bytes).add(1).add(0).add(ranges.length / 4);
        Listpack begun = Listpack.create(memory);
        begun.append(addEntry(addFields(head, buffer, ranges).add(0), id, id, buffer, ranges, true));
        addNode(id, begun.reference());
    }

    /// Returns an empty buffer of listpack elements, sized for one stream entry plus a stream node's header.
    private ListpackBatch elements(int[] ranges, long bytes) {
        return parts.elements(ranges.length / 2 + MAX_NUMBERS, bytes);
    }

    private static ListpackBatch addFields(ListpackBatch to, byte[] buffer, int[] ranges) {
        for (int i = 0; i < ranges.length; i += 4) {
            to.add(buffer, ranges[i], ranges[i + 1]);
        }
        return to;
    }

    private static ListpackBatch addEntry(
            ListpackBatch entry, StreamId id, StreamId base, byte[] buffer, int[] ranges, boolean hasFirstFields) {
        entry.add(hasFirstFields ? StreamNode.HAS_FIRST_FIELDS : 0)
                .add(id.millis() - base.millis())
                .add(id.sequence() - base.sequence());
        int count = ranges.length / 4;
        if (!hasFirstFields) {
            entry.add(count);
        }
        for (int i = hasFirstFields ? 2 : 0; i < ranges.length; i += hasFirstFields ? 4 : 2) {
            entry.add(buffer, ranges[i], ranges[i + 1]);
        }
        return entry.add(StreamNode.HEAD + (hasFirstFields ? count : 2L * count + 1));
    }

    /// Appends the listpack `packed` as a new stream node.
    ///
    /// @return the new node's off-heap reference
    int addNode(StreamId base, int packed) {
        int record = createNode(base, packed);
        tree.add(base.seekAfter(memory), base.millis(), record);
        return record;
    }

    private int createNode(StreamId base, int packed) {
        int record = memory.allocate(StreamNode.RECORD_SIZE);
        base.write(memory, memory.at(record));
        memory.putInt(memory.at(record) + StreamNode.PACKED, packed);
        return record;
    }

    private Listpack packed(int record) {
        return new Listpack(memory, memory.getInt(memory.at(record) + StreamNode.PACKED));
    }

    private void updateListpack(int record, Listpack packed) {
        long at = memory.at(record) + StreamNode.PACKED;
        if (memory.getInt(at) != packed.reference()) {
            memory.willWrite(at, Integer.BYTES);
            memory.putInt(at, packed.reference());
        }
    }

    // ---- Deleting and trimming stream entries

    /// Deletes a stream entry, and returns whether the entry existed.
    boolean remove(StreamId id) {
        int record = tree.before(id.seekAfter(memory));
        if (record == 0) {
            return false;
        }
        Listpack packed = packed(record);
        StreamNode node = new StreamNode(StreamId.read(memory, memory.at(record)), packed);
        int entry = node.first();
        while (entry != 0 && (node.isDeleted(entry) || node.id(entry).isBefore(id))) {
            entry = node.next(entry);
        }
        if (entry == 0 || !node.id(entry).equals(id)) {
            return false;
        }
        if (node.liveCount() == 1) {
            tree.remove(node.base().seekBefore(memory));
            free(record);
            return true;
        }
        packed.replace(entry, node.flags(entry) | StreamNode.DELETED);
        count(packed, node.liveCount() - 1, node.deleted() + 1);
        updateListpack(record, packed);
        return true;
    }

    private static void count(Listpack packed, long living, long deleted) {
        packed.replace(packed.first(), living);
        packed.replace(packed.next(packed.first()), deleted);
    }

    private void free(int record) {
        packed(record).free();
        memory.free(record);
    }

    /// Removes the oldest entries, as XTRIM does.
    ///
    /// @param length the stream's current length
    /// @return the number of entries removed
    long trim(StreamTrim how, long length) {
        long gone = 0;
        int first = tree.first();
        while (first != 0 && !how.isShort(length - gone)) {
            StreamNode node = new StreamNode(memory, first);
            long living = node.liveCount();
            boolean isTooMuch = how.limit() > 0 && gone + living > how.limit();
            if (isTooMuch || !how.takesAll(node, length - gone)) {
                return isTooMuch || how.isApproximate() ? gone : gone + trimNode(first, how, length - gone);
            }
            tree.removeFirst();
            free(first);
            gone += living;
            first = tree.first();
        }
        return gone;
    }

    private long trimNode(int record, StreamTrim how, long length) {
        Listpack packed = packed(record);
        StreamNode node = new StreamNode(StreamId.read(memory, memory.at(record)), packed);
        long gone = 0;
        // Mark trimmed entries as deleted in place. An entry's flags always encode as one byte, so listpack offsets
        // stay valid during the loop.
        int entry = node.first();
        while (entry != 0 && !how.keeps(node.id(entry), length - gone)) {
            if (!node.isDeleted(entry)) {
                packed.replace(entry, node.flags(entry) | StreamNode.DELETED);
                gone++;
            }
            entry = node.next(entry);
        }
        count(packed, node.liveCount() - gone, node.deleted() + gone);
        updateListpack(record, packed);
        if (node.liveCount() == 0) {
            tree.removeFirst();
            free(record);
        }
        return gone;
    }

    // ---- Copying, measuring, freeing and defragmenting the stream nodes

    /// Fills this empty tree with copies of another stream's nodes.
    void copyAll(StreamNodeTree source) {
        if (source.tree.size() > 0) {
            tree.fill(root -> appendCopies(source.tree.iterator(), root));
        }
    }

    private void appendCopies(TreeIterator nodes, int root) {
        try (TreeAppender appender = new TreeAppender(memory, root)) {
            while (nodes.next()) {
                appender.append(nodes.number(), copyNode(nodes.record()), 1);
            }
        }
    }

    private int copyNode(int record) {
        Listpack listpack = packed(record);
        memory.reserveForElement(listpack.length());
        StreamId base = StreamId.read(memory, memory.at(record));
        return createNode(base, listpack.copy().reference());
    }

    /// Estimates the memory usage from the first `samples` stream nodes.
    long bytes(long samples) {
        if (tree.size() == 0) {
            return 0;
        }
        long bytes = 0;
        long sampled = 0;
        for (TreeIterator nodes = tree.iterator(); sampled < samples && nodes.next(); sampled++) {
            bytes += memory.sizeOf(packed(nodes.record()).reference());
        }
        long average = sampled == 0 ? 0 : bytes / sampled;
        return tree.size() * (average + StreamNode.RECORD_SIZE + OptionalTree.BYTES_PER_ENTRY) + tree.bytes();
    }

    boolean freeIncrementally(int maxNodes) {
        return tree.freeIncrementally(maxNodes, this::free);
    }

    long compact(long from) {
        return tree.compact(from, 1, record -> {
            updateListpack(record, compacted(packed(record)));
            return memory.isSparse(record) ? memory.move(record) : record;
        });
    }

    private static Listpack compacted(Listpack packed) {
        packed.compact();
        return packed;
    }
}
