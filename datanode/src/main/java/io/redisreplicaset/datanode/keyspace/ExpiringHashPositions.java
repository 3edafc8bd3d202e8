package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.value.HashValue;

/// Tracks where each hash with field TTLs is in the expiry index. The position is stored inside the hash itself, so
/// other keys need no space for it.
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

    /// Counts how often a hash was added to the expiry index or moved within it. The count therefore grows whenever
    /// a hash gets its first field TTL.
    long count() {
        return count;
    }

    @Override
    public void position(int record, int position) {
        count++;
        HashValue.indexSlot(memory, key.of(record).root(), position);
    }
}
