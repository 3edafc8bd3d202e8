package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.CountedBTree;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A Redis stream: entries in id order, and consumer groups. Unlike other types, its key remains when it is empty.
public final class StreamValue extends CollectionValue {
    /// The bit position of the consumer group number in the defragmentation cursor. Groups count from 1, and 0
    /// stands for the stream's own entries.
    private static final int GROUP_SHIFT = 48;

    private static final long MAX_GROUPS = 0x7FFE;

    /// In the defragmentation cursor, the idempotent IDs follow the last possible group.
    private static final long IDEMPOTENCY_CURSOR = (MAX_GROUPS + 1) << GROUP_SHIFT;

    StreamValue(ValueParts parts, Encoding encoding, int root, Holder holder) {
        super(parts, encoding, root, holder);
    }

    public static StreamValue create(ValueParts parts) {
        Memory memory = parts.memory();
        int root = memory.allocate(StreamReader.SIZE);
        memory.fill(memory.at(root), StreamReader.SIZE, (byte) 0);
        return new StreamValue(parts, Encoding.STREAM, root, Holder.DETACHED);
    }

    /// Prefetches the last listpack of several streams into the CPU cache, because reaching each one means
    /// following five pointers.
    ///
    /// @param references the streams' off-heap references; this method overwrites the array
    public static void prefetchTails(Memory memory, int[] references, int count) {
        int nonEmpty = 0;
        for (int i = 0; i < count; i++) {
            int tree = memory.getInt(memory.at(references[i]));
            if (tree != 0) {
                references[nonEmpty++] = tree;
            }
        }
        CountedBTree.prefetchLast(memory, references, nonEmpty);
        for (int i = 0; i < nonEmpty; i++) {
            references[i] = memory.getInt(memory.at(references[i]) + StreamNode.PACKED);
        }
        memory.prefetch(references, 0, nonEmpty);
    }

    /// Returns a read-only view, valid until the stream changes.
    public StreamReader reader() {
        return new StreamReader(memory, root());
    }

    private long at() {
        return memory.at(root());
    }

    StreamNodeTree nodes() {
        return new StreamNodeTree(parts, at());
    }

    private OptionalTree groups() {
        return new OptionalTree(memory, at() + StreamReader.GROUPS);
    }

    @Override
    public long size() {
        return reader().length();
    }

    // ---- Reading, adding, deleting and trimming entries

    /// Iterates over the entries from `from` to `to`, both inclusive.
    ///
    /// @param isBackwards whether to iterate in descending order
    public StreamEntries entries(StreamId from, StreamId to, boolean isBackwards) {
        return nodes().entries(from, to, isBackwards);
    }

    public boolean has(StreamId id) {
        return entries(id, id, false).next();
    }

    /// The id of the last existing entry; [StreamId#FIRST] if the stream is empty.
    public StreamId highestId() {
        StreamEntries last = entries(StreamId.FIRST, StreamId.LAST, true);
        return last.next() ? last.id() : StreamId.FIRST;
    }

    /// The id of the entry that started the first stream node, even if it was deleted since. Null if the stream has
    /// no nodes.
    public @Nullable StreamId base() {
        return nodes().base();
    }

    /// Appends an entry, whose id must exceed all earlier ones.
    ///
    /// @param ranges the offset and length in `buffer` of each field and value, alternating
    public void add(StreamId id, byte[] buffer, int[] ranges) {
        nodes().add(id, buffer, ranges);
        long at = at();
        memory.willWrite(at, StreamReader.SIZE);
        long length = memory.getLong(at + StreamReader.LENGTH) + 1;
        memory.putLong(at + StreamReader.LENGTH, length);
        memory.putLong(at + StreamReader.ADDED, memory.getLong(at + StreamReader.ADDED) + 1);
        id.write(memory, at + StreamReader.LAST);
        if (length == 1) {
            id.write(memory, at + StreamReader.FIRST);
        }
    }

    /// Deletes a single entry, as XDEL does.
    ///
    /// @return whether the entry existed
    public boolean remove(StreamId id) {
        if (!nodes().remove(id)) {
            return false;
        }
        StreamReader before = reader();
        StreamId highest = before.highestDeletedId();
        boolean wasFirst = before.firstId().equals(id);
        shortened(1, wasFirst);
        if (id.isAfter(highest)) {
            id.write(memory, at() + StreamReader.HIGHEST_DELETED);
        }
        return true;
    }

    /// Trims the oldest entries.
    ///
    /// @return the number of entries removed
    public long trim(StreamTrim how) {
        long gone = nodes().trim(how, size());
        if (gone > 0) {
            shortened(gone, true);
        }
        return gone;
    }

    /// Offers `judge` the entries that a trim may remove, oldest first, and changes nothing. A kept entry still
    /// counts towards MAXLEN.
    public void planTrim(StreamTrim how, Function<StreamId, StreamTrim.Verdict> judge) {
        how.plan(reader(), judge);
    }

    private void shortened(long gone, boolean hasOtherFirst) {
        long at = at();
        memory.willWrite(at, StreamReader.SIZE);
        memory.putLong(at + StreamReader.LENGTH, memory.getLong(at + StreamReader.LENGTH) - gone);
        if (hasOtherFirst) {
            lowestId().write(memory, at + StreamReader.FIRST);
        }
    }

    private StreamId lowestId() {
        StreamEntries first = entries(StreamId.FIRST, StreamId.LAST, false);
        return first.next() ? first.id() : StreamId.FIRST;
    }

    /// Sets the length and recomputes the first id, after whole stream nodes were loaded or copied.
    void setLength(long length) {
        long at = at();
        memory.willWrite(at, StreamReader.SIZE);
        memory.putLong(at + StreamReader.LENGTH, length);
        lowestId().write(memory, at + StreamReader.FIRST);
    }

    /// Sets the last id, the max deleted id and the entries-added counter, as XSETID does.
    public void setMetadata(StreamId last, StreamId highestDeleted, long added) {
        long at = at();
        memory.willWrite(at, StreamReader.SIZE);
        last.write(memory, at + StreamReader.LAST);
        highestDeleted.write(memory, at + StreamReader.HIGHEST_DELETED);
        memory.putLong(at + StreamReader.ADDED, added);
    }

    // ---- Finding, adding and removing consumer groups

    /// Returns the consumer group with this name, or null.
    public @Nullable ConsumerGroup group(byte[] name) {
        int found = GroupReader.NAMED.find(memory, groups(), name);
        return found == 0 ? null : new ConsumerGroup(memory, found);
    }

    public List<ConsumerGroup> allGroups() {
        List<ConsumerGroup> all = new ArrayList<>();
        reader().groups().forEachRemaining(group -> all.add(new ConsumerGroup(memory, group.record)));
        return all;
    }

    /// Adds a consumer group. The name must not exist yet.
    public ConsumerGroup addGroup(byte[] name) {
        int added = GroupReader.NAMED.make(memory, name);
        groups().add(GroupReader.NAMED.seekTo(memory, name), 0, added);
        return new ConsumerGroup(memory, added);
    }

    /// Removes a consumer group from this stream, and returns a temporary stream that holds only that group. A
    /// large group can then be freed lazily, like any other value.
    public StreamValue detach(ConsumerGroup group) {
        StreamValue apart = create(parts);
        groups().remove(GroupReader.NAMED.seekTo(memory, group.name()));
        apart.groups().add((_, _) -> false, 0, group.record);
        return apart;
    }

    // ---- Deduplication state of XADD IDMP

    /// The state of `XADD … IDMP`; null if the stream has never used it.
    public @Nullable IdempotencyTable idempotency() {
        int table = idempotencyRoot();
        return table == 0 ? null : new IdempotencyTable(memory, table);
    }

    /// Sets the limits and counters, and returns the table of IDs, which is created if necessary.
    public IdempotencyTable setIdempotency(IdempotencyHeader header) {
        int table = idempotencyRoot();
        if (table == 0) {
            table = memory.allocate(IdempotencyReader.SIZE);
            memory.fill(memory.at(table), IdempotencyReader.SIZE, (byte) 0);
            setIdempotencyRoot(table);
        }
        header.write(memory, memory.at(table));
        return new IdempotencyTable(memory, table);
    }

    /// Like [#detach], for the table of idempotent IDs.
    public StreamValue detachIdempotency() {
        StreamValue apart = create(parts);
        apart.setIdempotencyRoot(idempotencyRoot());
        setIdempotencyRoot(0);
        return apart;
    }

    private int idempotencyRoot() {
        return memory.getInt(at() + StreamReader.IDEMPOTENCY);
    }

    private void setIdempotencyRoot(int table) {
        memory.willWrite(at() + StreamReader.IDEMPOTENCY, Integer.BYTES);
        memory.putInt(at() + StreamReader.IDEMPOTENCY, table);
    }

    // ---- Copying, measuring, freeing and defragmenting the stream

    /// Copies another stream's contents into this one, which must be empty.
    private void copyAll(StreamValue source) {
        StreamReader other = source.reader();
        nodes().copyAll(source.nodes());
        setLength(other.length());
        setMetadata(other.lastId(), other.highestDeletedId(), other.added());
        other.groups().forEachRemaining(group -> {
            memory.reserveForElement(group.storedName().length());
            addGroup(group.name()).copyAll(group);
        });
        IdempotencyReader table = other.idempotency();
        if (table != null) {
            IdempotencyTable copy = setIdempotency(table.header());
            table.ids().forEachRemaining(id -> {
                memory.reserveForElement((long) id.producer().length + id.message().length);
                copy.put(id);
            });
        }
    }

    @Override
    public StreamValue copy() {
        return fillOrDiscard(create(parts), copy -> copy.copyAll(this));
    }

    @Override
    public long bytes(int samples) {
        long[] bytes = {memory.sizeOf(root()) + nodes().bytes(samples)};
        reader().groups().forEachRemaining(group -> bytes[0] += new ConsumerGroup(memory, group.record).bytes());
        IdempotencyTable table = idempotency();
        return bytes[0] + (table == null ? 0 : table.bytes());
    }

    @Override
    public boolean freeIncrementally() {
        IdempotencyTable table = idempotency();
        if (table != null) {
            if (!table.freeIncrementally(8 * STEP_SIZE)) {
                return false;
            }
            setIdempotencyRoot(0);
        }
        OptionalTree groups = groups();
        int group = groups.first();
        if (group != 0) {
            boolean isGone = new ConsumerGroup(memory, group).freeIncrementally(8 * STEP_SIZE);
            if (isGone) {
                groups.removeFirst();
            }
            if (!isGone || groups.first() != 0) {
                return false;
            }
        }
        if (!nodes().freeIncrementally(STEP_SIZE)) {
            return false;
        }
        memory.free(root());
        return true;
    }

    @Override
    public boolean isLarge() {
        return true;
    }

    @Override
    public long compact(long from) {
        if (from >= IDEMPOTENCY_CURSOR) {
            long next = compactIdempotency(from - IDEMPOTENCY_CURSOR);
            return next == 0 ? 0 : IDEMPOTENCY_CURSOR + next;
        }
        long next = compactEntriesAndGroups(from);
        return next == 0 && idempotencyRoot() != 0 ? IDEMPOTENCY_CURSOR : next;
    }

    private long compactIdempotency(long from) {
        if (idempotencyRoot() == 0) {
            return 0;
        }
        if (from == 0 && memory.isSparse(idempotencyRoot())) {
            setIdempotencyRoot(memory.move(idempotencyRoot()));
        }
        return new IdempotencyTable(memory, idempotencyRoot()).compact(from);
    }

    private long compactEntriesAndGroups(long from) {
        if (from == 0 && memory.isSparse(root())) {
            updateRoot(Encoding.STREAM, memory.move(root()));
        }
        long group = from >>> GROUP_SHIFT;
        OptionalTree groups = groups();
        if (from == 0) {
            groups.compact(0, STEP_SIZE, record -> record);
        }
        long next;
        if (group == 0) {
            next = nodes().compact(from);
        } else if (group > groups.size()) {
            return 0; // done: consumer groups were deleted, so the cursor is past the last one
        } else {
            next = compactGroup(groups, groups.at(group - 1), from & (1L << GROUP_SHIFT) - 1);
        }
        if (next != 0) {
            return group << GROUP_SHIFT | next;
        }
        return group < Math.min(groups.size(), MAX_GROUPS) ? (group + 1) << GROUP_SHIFT : 0;
    }

    private long compactGroup(OptionalTree groups, int group, long from) {
        int now = group;
        if (from == 0 && memory.isSparse(group)) {
            byte[] name = new ConsumerGroup(memory, group).name();
            now = groups.move(GroupReader.NAMED.seekTo(memory, name), group);
        }
        return new ConsumerGroup(memory, now).compact(from);
    }
}
