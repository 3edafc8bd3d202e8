package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import java.util.Iterator;

/// A consumer of a group that does not change meanwhile, now or in a snapshot.
///
/// ```
///     record:  long when it was seen | int tree of its pending entries | name, as Named keeps it
/// ```
public final class ConsumerReader {
    static final int PENDING = Long.BYTES;
    static final Named NAMED = new Named(PENDING + Integer.BYTES);

    private final DataReader data;
    final int record;

    ConsumerReader(DataReader data, int record) {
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

    /// When it last asked for something, in Unix time.
    public long seenMillis() {
        return data.getLong(data.at(record));
    }

    private int tree() {
        return data.getInt(data.at(record) + PENDING);
    }

    public long pendingCount() {
        return RecordIterator.size(data, tree());
    }

    /// What it got and has not acknowledged, in the order of the ids.
    public Iterator<PendingEntry> pending() {
        return new RecordIterator<>(data, tree(), entry -> new PendingEntry(data, entry));
    }
}
