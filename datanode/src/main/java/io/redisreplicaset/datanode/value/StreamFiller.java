package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.Packed;
import org.jspecify.annotations.Nullable;

/// Makes a stream out of the parts that stand in a dump, in their order. What can't be is refused: then each method
/// returns false, and the stream is to be let go.
public final class StreamFiller {
    private final Memory memory;
    private final StreamValue stream;

    /// Of the last entry that is not deleted.
    private StreamId last = StreamId.FIRST;

    private boolean hasRow;
    private long length;
    private @Nullable ConsumerGroup group;
    private @Nullable ConsumerReader consumer;

    /// Pending entries of the group whose consumer is not known yet.
    private long orphans;

    public StreamFiller(ValueParts parts) {
        this.memory = parts.memory();
        this.stream = StreamValue.create(parts);
    }

    public StreamValue stream() {
        return stream;
    }

    /// A row of entries after all others, which is sound for itself ([StreamRow#isSound]).
    public boolean row(StreamId base, byte[] listpack) {
        if (hasRow && !base.isAfter(last)) {
            return false;
        }
        memory.requireRoom(listpack.length);
        Packed packed = Packed.of(memory, listpack);
        StreamRow row = new StreamRow(base, packed);
        if (row.living() == 0) {
            packed.free(); // Redis may leave such a row behind
            return true;
        }
        int end = row.last();
        while (row.isDeleted(end)) {
            end = row.previous(end);
        }
        last = row.id(end);
        hasRow = true;
        length += row.living();
        stream.rows().addRow(base, packed.reference());
        return true;
    }

    /// What the stream tells of its past, once all rows are there.
    ///
    /// @param added how many entries it ever had, or [GroupReader#UNKNOWN]
    public boolean past(StreamId itsLast, StreamId highestDeleted, long added) {
        boolean isPossible = !hasRow || !itsLast.isBefore(last);
        stream.tell(itsLast, highestDeleted, added == GroupReader.UNKNOWN ? length : added);
        stream.measured(length);
        return isPossible;
    }

    /// A group; what follows is of this one.
    ///
    /// @param isCounted whether it is known how many entries came up to its last one, or has to be guessed
    public boolean group(byte[] name, StreamId itsLast, boolean isCounted, long read) {
        if (stream.group(name) != null || orphans != 0) {
            return false;
        }
        memory.requireRoom(name.length);
        ConsumerGroup added = stream.addGroup(name);
        added.delivered(itsLast, isCounted ? read : stream.reader().addedUpTo(itsLast));
        group = added;
        consumer = null;
        return true;
    }

    /// An entry that some consumer of the group got.
    public boolean pending(StreamId id, long deliveredMillis, long deliveries) {
        ConsumerGroup here = group;
        if (here == null || here.pending(id) != null) {
            return false;
        }
        memory.requireRoom(PendingEntry.SIZE);
        here.add(id, deliveredMillis, deliveries);
        orphans++;
        return true;
    }

    public boolean consumer(byte[] name, long seenMillis) {
        ConsumerGroup here = group;
        if (here == null || here.consumer(name) != null) {
            return false;
        }
        memory.requireRoom(name.length);
        consumer = here.addConsumer(name, seenMillis);
        return true;
    }

    /// One of the pending entries is the last consumer's.
    public boolean owns(StreamId id) {
        ConsumerGroup here = group;
        ConsumerReader owner = consumer;
        PendingEntry entry = here == null ? null : here.pending(id);
        if (here == null || owner == null || entry == null || entry.consumerRecord() != 0) {
            return false;
        }
        memory.requireRoom(OptionalTree.BYTES_AN_ENTRY);
        here.give(id, owner, entry.deliveredMillis(), entry.deliveries());
        orphans--;
        return true;
    }

    /// That was all of it.
    public boolean end() {
        return orphans == 0;
    }
}
