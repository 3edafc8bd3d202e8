package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;

/// A delivered but unacknowledged stream entry. The group's PEL and the consumer's PEL share this record.
///
/// ```
///     record:  id | long delivery time | long delivery count | int consumer
/// ```
public final class PendingEntry {
    static final int DELIVERED = StreamId.SIZE;
    static final int DELIVERIES = DELIVERED + Long.BYTES;
    static final int CONSUMER = DELIVERIES + Long.BYTES;
    static final int SIZE = CONSUMER + Integer.BYTES;

    private final DataReader data;
    final int record;

    PendingEntry(DataReader data, int record) {
        this.data = data;
        this.record = record;
    }

    public StreamId id() {
        return StreamId.read(data, data.at(record));
    }

    /// The last delivery, as Unix time in milliseconds.
    public long deliveredMillis() {
        return data.getLong(data.at(record) + DELIVERED);
    }

    public long deliveries() {
        return data.getLong(data.at(record) + DELIVERIES);
    }

    /// The delivery count after one more delivery. It stays at the maximum, with which XNACK marks a fatal
    /// failure.
    public long nextDeliveries() {
        return deliveries() == Long.MAX_VALUE ? Long.MAX_VALUE : deliveries() + 1;
    }

    public boolean isReleased() {
        return consumer().holdsReleased();
    }

    /// Whether the entry meets a `min-idle-time`. A released entry meets any.
    public boolean isIdleFor(long minIdleMillis, long nowMillis) {
        return minIdleMillis == 0 || nowMillis - deliveredMillis() >= minIdleMillis || isReleased();
    }

    /// The consumer's name as replies show it: empty for a released entry.
    public byte[] shownConsumer() {
        return isReleased() ? new byte[0] : consumer().name();
    }

    /// The delivery time as replies show it: 0 for a released entry.
    public long shownDeliveredMillis() {
        return isReleased() ? 0 : deliveredMillis();
    }

    int consumerRecord() {
        return data.getInt(data.at(record) + CONSUMER);
    }

    public ConsumerReader consumer() {
        return new ConsumerReader(data, consumerRecord());
    }
}
