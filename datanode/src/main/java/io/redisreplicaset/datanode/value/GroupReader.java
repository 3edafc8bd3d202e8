package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import java.util.Iterator;

/// A read-only view of a consumer group, in live or snapshot data. The stream must not change meanwhile.
///
/// ```
///     record:  last delivered id | long entries read | int tree of pending entries | int tree of consumers
///              name (see `NamedRecordLayout`)
/// ```
public class GroupReader {
    /// Marks an entry count, such as entries-read, as unknown.
    public static final long UNKNOWN = -1;

    static final int READ = StreamId.SIZE;
    static final int PENDING = READ + Long.BYTES;
    static final int CONSUMERS = PENDING + Integer.BYTES;
    static final NamedRecordLayout NAMED = new NamedRecordLayout(CONSUMERS + Integer.BYTES);

    private final DataReader data;
    final int record;

    GroupReader(DataReader data, int record) {
        this.data = data;
        this.record = record;
    }

    public byte[] name() {
        return NAMED.name(data, record);
    }

    /// A zero-copy view of [#name].
    public StoredBytes storedName() {
        return NAMED.storedName(data, record);
    }

    /// The group's last delivered id.
    public StreamId lastId() {
        return StreamId.read(data, data.at(record));
    }

    /// The group's entries-read counter: the number of entries up to its last delivered id, or [#UNKNOWN].
    public long read() {
        return data.getLong(data.at(record) + READ);
    }

    private int tree(int fieldOffset) {
        return data.getInt(data.at(record) + fieldOffset);
    }

    public long pendingCount() {
        return RecordIterator.size(data, tree(PENDING));
    }

    /// The group's pending (delivered but unacknowledged) entries, in id order.
    public Iterator<PendingEntry> pending() {
        return new RecordIterator<>(data, tree(PENDING), entry -> new PendingEntry(data, entry));
    }

    public long consumerCount() {
        return RecordIterator.size(data, tree(CONSUMERS));
    }

    /// The group's consumers, sorted by name.
    public Iterator<ConsumerReader> consumers() {
        return new RecordIterator<>(data, tree(CONSUMERS), consumer -> new ConsumerReader(data, consumer));
    }
}
