package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import java.util.Iterator;

/// A consumer group of a stream that does not change meanwhile, now or in a snapshot.
///
/// ```
///     record:  last id that was delivered | long entries read | int tree of pending entries | int tree of consumers
///              name, as Named keeps it
/// ```
public class GroupReader {
    /// In the place of a number of entries.
    public static final long UNKNOWN = -1;

    static final int READ = StreamId.SIZE;
    static final int PENDING = READ + Long.BYTES;
    static final int CONSUMERS = PENDING + Integer.BYTES;
    static final Named NAMED = new Named(CONSUMERS + Integer.BYTES);

    private final DataReader data;
    final int record;

    GroupReader(DataReader data, int record) {
        this.data = data;
        this.record = record;
    }

    public byte[] name() {
        return NAMED.name(data, record);
    }

    /// The [#name] without a copy of it.
    public StoredBytes storedName() {
        return NAMED.storedName(data, record);
    }

    /// The last entry that a consumer got as a new one.
    public StreamId lastId() {
        return StreamId.read(data, data.at(record));
    }

    /// How many entries of the stream came up to that one, or [#UNKNOWN].
    public long read() {
        return data.getLong(data.at(record) + READ);
    }

    private int tree(int place) {
        return data.getInt(data.at(record) + place);
    }

    public long pendingCount() {
        return RecordIterator.size(data, tree(PENDING));
    }

    /// What was delivered and not acknowledged, in the order of the ids.
    public Iterator<PendingEntry> pending() {
        return new RecordIterator<>(data, tree(PENDING), entry -> new PendingEntry(data, entry));
    }

    public long consumerCount() {
        return RecordIterator.size(data, tree(CONSUMERS));
    }

    /// In the order of their names.
    public Iterator<ConsumerReader> consumers() {
        return new RecordIterator<>(data, tree(CONSUMERS), consumer -> new ConsumerReader(data, consumer));
    }
}
