package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;
import java.util.Arrays;

/// Records that a producer's message became a stream entry. It stays valid if that entry is deleted.
///
/// ```
///     record:  entry id | int producer length | producer and message, joined (see `NamedRecordLayout`)
/// ```
///
/// @param message the name that the producer gave its message: Redis's `iid`
@SuppressWarnings("ArrayRecordComponent") // compared by content, and never changed
public record IdempotentId(byte[] producer, byte[] message, StreamId entry) {
    private static final NamedRecordLayout NAMED = new NamedRecordLayout(StreamId.SIZE + Integer.BYTES);

    static IdempotentId read(DataReader data, int record) {
        long at = data.at(record);
        byte[] names = NAMED.name(data, record);
        int split = data.getInt(at + StreamId.SIZE);
        return new IdempotentId(
                Arrays.copyOf(names, split), Arrays.copyOfRange(names, split, names.length), StreamId.read(data, at));
    }

    /// Allocates an off-heap copy, and returns its reference.
    int store(Memory memory) {
        byte[] names = Arrays.copyOf(producer, nameBytes());
        System.arraycopy(message, 0, names, producer.length, message.length);
        int record = NAMED.make(memory, names);
        entry.write(memory, memory.at(record));
        memory.putInt(memory.at(record) + StreamId.SIZE, producer.length);
        return record;
    }

    public int nameBytes() {
        return producer.length + message.length;
    }
}
