package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;

/// A stream's limits and counters for `XADD … IDMP`.
///
/// @param durationSeconds how long an [IdempotentId] is valid, from the time in its entry's ID
/// @param maxSize how many IDs are kept for each producer
public record IdempotencyHeader(long durationSeconds, long maxSize, long added, long duplicates) {
    static final int SIZE = 4 * Long.BYTES;

    static IdempotencyHeader read(DataReader data, long at) {
        return new IdempotencyHeader(
                data.getLong(at), data.getLong(at + 8), data.getLong(at + 16), data.getLong(at + 24));
    }

    void write(Memory memory, long at) {
        memory.willWrite(at, SIZE);
        memory.putLong(at, durationSeconds);
        memory.putLong(at + 8, maxSize);
        memory.putLong(at + 16, added);
        memory.putLong(at + 24, duplicates);
    }

    public boolean isValid() {
        return durationSeconds > 0 && durationSeconds <= Integer.MAX_VALUE && maxSize > 0;
    }

    public boolean hasLimitsOf(IdempotencyHeader other) {
        return durationSeconds == other.durationSeconds && maxSize == other.maxSize;
    }

    public boolean hasExpired(IdempotentId id, long nowMillis) {
        return Long.compareUnsigned(id.entry().millis(), Math.max(0, nowMillis - durationSeconds * 1000)) <= 0;
    }

    public IdempotencyHeader plusAdded() {
        return new IdempotencyHeader(durationSeconds, maxSize, added + 1, duplicates);
    }

    public IdempotencyHeader plusDuplicate() {
        return new IdempotencyHeader(durationSeconds, maxSize, added, duplicates + 1);
    }
}
