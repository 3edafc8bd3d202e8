package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import java.util.Iterator;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// A read-only view of a stream in live or snapshot data, for RDB output, digests and queries. The stream must not
/// change meanwhile.
///
/// ```
///     root:  int tree of stream nodes | int tree of groups | long length | last id | first id | max deleted id
///            long entries added | int root of the idempotent IDs, or 0
/// ```
public class StreamReader {
    static final int GROUPS = 4;
    static final int LENGTH = 8;
    static final int LAST = 16;
    static final int FIRST = LAST + StreamId.SIZE;
    static final int HIGHEST_DELETED = FIRST + StreamId.SIZE;
    static final int ADDED = HIGHEST_DELETED + StreamId.SIZE;
    static final int IDEMPOTENCY = ADDED + Long.BYTES;
    static final int SIZE = IDEMPOTENCY + Integer.BYTES;

    private final DataReader data;
    private final long at;

    public StreamReader(DataReader data, int root) {
        this.data = data;
        this.at = data.at(root);
    }

    public long length() {
        return data.getLong(at + LENGTH);
    }

    /// The stream's last generated id, or the one set by XSETID.
    public StreamId lastId() {
        return StreamId.read(data, at + LAST);
    }

    /// The first entry's id; [StreamId#FIRST] if the stream is empty.
    public StreamId firstId() {
        return StreamId.read(data, at + FIRST);
    }

    /// The highest id deleted by XDEL. Trimming does not count.
    public StreamId highestDeletedId() {
        return StreamId.read(data, at + HIGHEST_DELETED);
    }

    public long added() {
        return data.getLong(at + ADDED);
    }

    /// The state of `XADD … IDMP`; null if the stream has never used it.
    public @Nullable IdempotencyReader idempotency() {
        int root = data.getInt(at + IDEMPOTENCY);
        return root == 0 ? null : new IdempotencyReader(data, root);
    }

    public long nodeCount() {
        return RecordIterator.size(data, data.getInt(at));
    }

    public long groupCount() {
        return RecordIterator.size(data, data.getInt(at + GROUPS));
    }

    public Iterator<StreamNode> nodes() {
        return new RecordIterator<>(data, data.getInt(at), nodeRecord -> new StreamNode(data, nodeRecord));
    }

    /// The consumer groups, sorted by name.
    public Iterator<GroupReader> groups() {
        return new RecordIterator<>(data, data.getInt(at + GROUPS), group -> new GroupReader(data, group));
    }

    /// Iterates over all entries of the stream, in id order.
    public StreamEntries entries() {
        RecordIterator<Integer> nodes = new RecordIterator<>(data, data.getInt(at), nodeRecord -> nodeRecord);
        return new StreamEntries(data, () -> nodes.hasNext() ? nodes.next() : 0, StreamId.FIRST, StreamId.LAST, false);
    }

    // --- entry counts, for a consumer group's entries-read and lag ---

    /// Whether XDEL has deleted an entry at or after `id`. If so, the number of entries after `id` cannot be
    /// computed from the stream's counters.
    boolean hasTombstonesFrom(StreamId id) {
        StreamId tombstone = highestDeletedId();
        return length() > 0
                && !tombstone.equals(StreamId.FIRST)
                && !tombstone.isBefore(firstId())
                && !id.isAfter(tombstone);
    }

    /// The number of entries that the group has yet to read, or empty if that cannot be determined. It is negative
    /// if a client set ENTRIESREAD too high.
    public OptionalLong lag(GroupReader group) {
        if (length() == 0
                || (group.lastId().isBefore(firstId()) && highestDeletedId().isBefore(firstId()))) {
            return OptionalLong.of(length());
        }
        long read = hasValidCount(group) ? group.read() : addedUpTo(group.lastId());
        return read == GroupReader.UNKNOWN ? OptionalLong.empty() : OptionalLong.of(added() - read);
    }

    /// Whether the group's entries-read is known, and no entry that it has yet to read can have been removed.
    public boolean hasValidCount(GroupReader group) {
        return group.read() != GroupReader.UNKNOWN
                && !group.lastId().isBefore(firstId())
                && !hasTombstonesFrom(group.lastId());
    }

    /// The number of entries ever added up to `id`; [GroupReader#UNKNOWN] if it cannot be determined.
    public long addedUpTo(StreamId id) {
        long added = added();
        int toLast = id.compareTo(lastId());
        if (added == 0 || toLast == 0 || (length() == 0 && toLast < 0)) {
            return added;
        }
        StreamId first = firstId();
        boolean hasNoTombstones =
                highestDeletedId().equals(StreamId.FIRST) || highestDeletedId().isBefore(first);
        if (toLast > 0 || !hasNoTombstones || id.isAfter(first)) {
            return GroupReader.UNKNOWN;
        }
        return added - length() + (id.equals(first) ? 1 : 0);
    }
}
