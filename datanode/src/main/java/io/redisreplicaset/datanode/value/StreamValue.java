package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.Tree;
import org.jspecify.annotations.Nullable;

/// A stream: entries in the order of their ids, and the groups of consumers that read them. It may be empty, and stays.
public final class StreamValue extends Compound {
    /// Compaction goes through the rows first, then from this number on through one group after the other.
    private static final int GROUP_SHIFT = 48;

    private static final long MOST_GROUPS = 0x7FFF;

    StreamValue(ValueParts parts, Encoding encoding, int root, Holder holder) {
        super(parts, encoding, root, holder);
    }

    public static StreamValue create(ValueParts parts) {
        Memory memory = parts.memory();
        int root = memory.allocate(StreamReader.SIZE);
        memory.fill(memory.at(root), StreamReader.SIZE, (byte) 0);
        return new StreamValue(parts, Encoding.STREAM, root, Holder.NOBODY);
    }

    /// Fetches the last rows of some streams into the processor's cache: each lies five references away.
    ///
    /// @param pieces the roots of the streams; overwritten
    public static void fetchEnds(Memory memory, int[] pieces, int count) {
        int withRows = 0;
        for (int i = 0; i < count; i++) {
            int tree = memory.getInt(memory.at(pieces[i]));
            if (tree != 0) {
                pieces[withRows++] = tree;
            }
        }
        Tree.fetchLast(memory, pieces, withRows);
        for (int i = 0; i < withRows; i++) {
            pieces[i] = memory.getInt(memory.at(pieces[i]) + StreamRow.PACKED);
        }
        memory.touch(pieces, 0, withRows);
    }

    /// What there is, until the next change.
    public StreamReader reader() {
        return new StreamReader(memory, root());
    }

    private long at() {
        return memory.at(root());
    }

    StreamRows rows() {
        return new StreamRows(parts, at());
    }

    private OptionalTree groups() {
        return new OptionalTree(memory, at() + StreamReader.GROUPS);
    }

    @Override
    public long size() {
        return reader().length();
    }

    // ------------------------------------------------------------------ entries

    /// The entries from one id to another, both included.
    ///
    /// @param isBackwards the last one first
    public StreamEntries entries(StreamId from, StreamId to, boolean isBackwards) {
        return rows().entries(from, to, isBackwards);
    }

    public boolean has(StreamId id) {
        return entries(id, id, false).next();
    }

    /// The id of the last entry that is there; [StreamId#FIRST] where there is none.
    public StreamId highestId() {
        StreamEntries last = entries(StreamId.FIRST, StreamId.LAST, true);
        return last.next() ? last.id() : StreamId.FIRST;
    }

    /// The id that its first row begins with, whether that entry is still there or not; null where there is no row.
    public @Nullable StreamId base() {
        return rows().base();
    }

    /// Adds an entry whose id is higher than all before it.
    ///
    /// @param places of its strings in the buffer: offset and length of each field, and of its value after it
    public void add(StreamId id, byte[] buffer, int[] places) {
        rows().add(id, buffer, places);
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

    /// Removes an entry for itself.
    ///
    /// @return whether it was there
    public boolean remove(StreamId id) {
        if (!rows().remove(id)) {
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

    /// Takes entries off the beginning.
    ///
    /// @return how many
    public long trim(StreamTrim how) {
        long gone = rows().trim(how, size());
        if (gone > 0) {
            shortened(gone, true);
        }
        return gone;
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

    /// Notes how many entries there are that came in whole rows, and which one is the first.
    void measured(long length) {
        long at = at();
        memory.willWrite(at, StreamReader.SIZE);
        memory.putLong(at + StreamReader.LENGTH, length);
        lowestId().write(memory, at + StreamReader.FIRST);
    }

    /// Changes what the stream tells of its past.
    public void tell(StreamId last, StreamId highestDeleted, long added) {
        long at = at();
        memory.willWrite(at, StreamReader.SIZE);
        last.write(memory, at + StreamReader.LAST);
        highestDeleted.write(memory, at + StreamReader.HIGHEST_DELETED);
        memory.putLong(at + StreamReader.ADDED, added);
    }

    // ------------------------------------------------------------------ groups

    /// The group of this name; null where there is none.
    public @Nullable ConsumerGroup group(byte[] name) {
        int found = GroupReader.NAMED.find(memory, groups(), name);
        return found == 0 ? null : new ConsumerGroup(memory, found);
    }

    /// Adds a group whose name is new.
    public ConsumerGroup addGroup(byte[] name) {
        int added = GroupReader.NAMED.make(memory, name);
        groups().add(GroupReader.NAMED.placeOf(memory, name), 0, added);
        return new ConsumerGroup(memory, added);
    }

    /// Takes a group out, into a stream of its own that no key has: a large one is freed in slices.
    public StreamValue takeOut(ConsumerGroup group) {
        StreamValue apart = create(parts);
        groups().remove(GroupReader.NAMED.placeOf(memory, group.name()));
        apart.groups().add((_, _) -> false, 0, group.record);
        return apart;
    }

    // ------------------------------------------------------------------ the whole

    /// Fills an empty stream with what another one holds.
    private void copyAll(StreamReader other) {
        rows().copyAll(other.rows());
        measured(other.length());
        tell(other.lastId(), other.highestDeletedId(), other.added());
        other.groups().forEachRemaining(group -> addGroup(group.name()).copyAll(group));
    }

    @Override
    public StreamValue copy() {
        StreamValue copy = create(parts);
        copy.copyAll(reader());
        return copy;
    }

    @Override
    public long bytes(int samples) {
        long[] bytes = {memory.sizeOf(root()) + rows().bytes(samples)};
        reader().groups().forEachRemaining(group -> bytes[0] += new ConsumerGroup(memory, group.record).bytes());
        return bytes[0];
    }

    @Override
    public boolean dismantle() {
        OptionalTree groups = groups();
        int group = groups.first();
        if (group != 0) {
            boolean isGone = new ConsumerGroup(memory, group).dismantle(8 * A_SLICE);
            if (isGone) {
                groups.removeFirst();
            }
            if (!isGone || groups.first() != 0) {
                return false;
            }
        }
        if (!rows().dismantle(A_SLICE)) {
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
        if (from == 0 && memory.isSparse(root())) {
            lies(Encoding.STREAM, memory.move(root()));
        }
        long group = from >>> GROUP_SHIFT;
        OptionalTree groups = groups();
        if (from == 0) {
            groups.compact(0, A_SLICE, record -> record);
        }
        long next;
        if (group == 0) {
            next = rows().compact(from);
        } else if (group > groups.size()) {
            return 0; // some are gone since the last slice
        } else {
            next = compactGroup(groups, groups.at(group - 1), from & (1L << GROUP_SHIFT) - 1);
        }
        if (next != 0) {
            return group << GROUP_SHIFT | next;
        }
        return group < Math.min(groups.size(), MOST_GROUPS) ? (group + 1) << GROUP_SHIFT : 0;
    }

    private long compactGroup(OptionalTree groups, int group, long from) {
        int now = group;
        if (from == 0 && memory.isSparse(group)) {
            byte[] name = new ConsumerGroup(memory, group).name();
            now = groups.move(GroupReader.NAMED.placeOf(memory, name), group);
        }
        return new ConsumerGroup(memory, now).compact(from);
    }
}
