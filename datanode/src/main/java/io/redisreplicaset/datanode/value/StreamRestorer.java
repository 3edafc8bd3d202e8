package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.Listpack;
import org.jspecify.annotations.Nullable;

/// Rebuilds a stream from its parts, in RDB order. Each method returns false for inconsistent input, after which the
/// caller must discard the stream.
public final class StreamRestorer {
    private final Memory memory;
    private final StreamValue stream;

    /// The id of the last non-deleted entry loaded so far.
    private StreamId last = StreamId.FIRST;

    private boolean hasNode;
    private long length;
    private @Nullable ConsumerGroup group;
    private @Nullable ConsumerReader consumer;

    /// The number of the current group's pending entries that the RDB has not yet assigned to a consumer.
    private long orphans;

    private long released;

    public StreamRestorer(ValueParts parts) {
        this.memory = parts.memory();
        this.stream = StreamValue.create(parts);
    }

    public StreamValue stream() {
        return stream;
    }

    /// Appends a stream node, which the caller must have validated.
    public boolean node(StreamId base, byte[] listpack) {
        if (hasNode && !base.isAfter(last)) {
            return false;
        }
        memory.reserveForElement(listpack.length);
        Listpack packed = Listpack.of(memory, listpack);
        StreamNode node = new StreamNode(base, packed);
        if (node.liveCount() == 0) {
            packed.free(); // Redis may keep a node whose entries are all deleted
            return true;
        }
        int end = node.last();
        while (node.isDeleted(end)) {
            end = node.previous(end);
        }
        last = node.id(end);
        hasNode = true;
        length += node.liveCount();
        stream.nodes().addNode(base, packed.reference());
        return true;
    }

    /// Sets the stream's metadata after all stream nodes are loaded.
    ///
    /// @param added the entries-added counter, or [GroupReader#UNKNOWN]
    public boolean metadata(StreamId lastId, StreamId highestDeleted, long added) {
        boolean isPossible = !hasNode || !lastId.isBefore(last);
        stream.setMetadata(lastId, highestDeleted, added == GroupReader.UNKNOWN ? length : added);
        stream.setLength(length);
        return isPossible;
    }

    /// Adds a consumer group. The following pending entries and consumers belong to it.
    ///
    /// @param isCounted whether the RDB has the entries-read counter; if not, it is estimated
    public boolean group(byte[] name, StreamId lastId, boolean isCounted, long read) {
        if (stream.group(name) != null || orphans != 0) {
            return false;
        }
        memory.reserveForElement(name.length);
        ConsumerGroup added = stream.addGroup(name);
        added.delivered(lastId, isCounted ? read : stream.reader().addedUpTo(lastId));
        group = added;
        consumer = null;
        return true;
    }

    /// Adds an entry to the current group's PEL. Its consumer is assigned later.
    public boolean pending(StreamId id, long deliveredMillis, long deliveries) {
        ConsumerGroup here = group;
        if (here == null || here.pending(id) != null) {
            return false;
        }
        memory.reserveForElement(PendingEntry.SIZE);
        here.add(id, deliveredMillis, deliveries);
        orphans++;
        return true;
    }

    public boolean consumer(byte[] name, long seenMillis, long activeMillis) {
        ConsumerGroup here = group;
        if (here == null || here.consumer(name) != null) {
            return false;
        }
        memory.reserveForElement(name.length);
        ConsumerReader added = here.addConsumer(name, seenMillis);
        here.active(added, activeMillis);
        consumer = added;
        return true;
    }

    /// Assigns one of the group's pending entries to the most recently added consumer.
    public boolean assignPending(StreamId id) {
        PendingEntry entry = takeOrphan(id);
        if (group == null || consumer == null || entry == null) {
            return false;
        }
        group.assign(id, consumer, entry.deliveredMillis(), entry.deliveries());
        return true;
    }

    /// Marks one of the group's pending entries as released by XNACK, after those that were marked before.
    public boolean release(StreamId id) {
        PendingEntry entry = takeOrphan(id);
        if (group == null || entry == null) {
            return false;
        }
        group.release(id, released++, entry.deliveries());
        return true;
    }

    /// Prepares to assign a pending entry; null if it is missing or already has a consumer.
    private @Nullable PendingEntry takeOrphan(StreamId id) {
        PendingEntry entry = group == null ? null : group.pending(id);
        if (entry == null || entry.consumerRecord() != 0) {
            return null;
        }
        memory.reserveForElement(OptionalTree.BYTES_PER_ENTRY);
        orphans--;
        return entry;
    }

    /// Finishes loading. Returns false if a pending entry has no consumer.
    public boolean end() {
        return orphans == 0;
    }
}
