package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.Memory;

/// A pool of reusable `StoredKey` objects, so that looking up a key allocates nothing on the Java heap.
final class KeyViews {
    /// The number of pooled `StoredKey` objects. A command that needs more gets newly allocated ones.
    private static final int MAX_KEPT = 64;

    private final Memory memory;
    private final StoredKey[] kept = new StoredKey[MAX_KEPT];
    private int given;

    KeyViews(Memory memory) {
        this.memory = memory;
        for (int i = 0; i < MAX_KEPT; i++) {
            kept[i] = new StoredKey(memory);
        }
    }

    StoredKey next() {
        return given < MAX_KEPT ? kept[given++] : new StoredKey(memory);
    }

    void endCommand() {
        given = 0;
    }
}
