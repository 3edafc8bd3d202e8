package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.value.HashValue;

/// Stores the expiry index position of a hash with field TTLs inside the hash, so that key records need no field for
/// it.
final class ExpiringHashPositions implements ExpiryIndex.PositionStore {
    private final Memory memory;
    private final StoredKey key;
    private long count;

    ExpiringHashPositions(Memory memory) {
        this.memory = memory;
        this.key = new StoredKey(memory);
    }

    @Override
    public int position(int record) {
        return HashValue.indexSlot(memory, key.of(record).root());
    }

    /// How many times a hash's index position was stored. It changes whenever a hash gets its first field TTL.
    long count() {
        return count;
    }

    @Override
    public void position(int record, int position) {
        count++;
        HashValue.indexSlot(memory, key.of(record).root(), position);
    }
}
