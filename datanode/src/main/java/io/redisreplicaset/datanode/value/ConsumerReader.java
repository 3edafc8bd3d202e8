package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.text.Ascii;
import java.util.Arrays;
import java.util.Iterator;

/// A read-only view of a stream consumer, in live or snapshot data. The group must not change meanwhile.
///
/// ```
///     record:  long seen time | long active time | int tree of its pending entries | name (see `NamedRecordLayout`)
/// ```
public final class ConsumerReader {
    public static final long NEVER_ACTIVE = -1;

    static final int ACTIVE = Long.BYTES;
    static final int PENDING = ACTIVE + Long.BYTES;
    static final NamedRecordLayout NAMED = new NamedRecordLayout(PENDING + Integer.BYTES);

    static final byte[] RELEASED = Ascii.bytes("replicaset:released");

    private final DataReader data;
    final int record;

    ConsumerReader(DataReader data, int record) {
        this.data = data;
        this.record = record;
    }

    public byte[] name() {
        return NAMED.name(data, record);
    }

    /// Whether this is the hidden consumer that holds the entries which XNACK has released. In Redis 8.8 they
    /// have no consumer, which the commands and the RDB format of Redis 7.0 cannot express.
    public boolean holdsReleased() {
        return storedName().length() == RELEASED.length && Arrays.equals(name(), RELEASED);
    }

    /// A zero-copy view of [#name].
    public StoredBytes storedName() {
        return NAMED.storedName(data, record);
    }

    /// The Unix time of the consumer's last request, in milliseconds.
    public long seenMillis() {
        return data.getLong(data.at(record));
    }

    /// The Unix time in milliseconds when the consumer last got or claimed an entry, or [#NEVER_ACTIVE].
    public long activeMillis() {
        return data.getLong(data.at(record) + ACTIVE);
    }

    private int tree() {
        return data.getInt(data.at(record) + PENDING);
    }

    public long pendingCount() {
        return RecordIterator.size(data, tree());
    }

    /// The consumer's pending (unacknowledged) entries, in id order.
    public Iterator<PendingEntry> pending() {
        return new RecordIterator<>(data, tree(), entry -> new PendingEntry(data, entry));
    }
}
