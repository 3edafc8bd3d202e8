package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.DataReader;

/// Tells the hash table where the key is stored within an entry. The table knows nothing else about an entry's layout.
public interface KeyLayout {
    long keyAt(DataReader data, long record);

    int keyLength(DataReader data, long record);
}
