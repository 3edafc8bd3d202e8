package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.keyspace.StoredKey;

/// Turns all data into bytes, key by key, in a buffer that the caller drains whenever it likes. [RdbWriter] says what
/// each call means.
public interface KeyWriter {
    void library(byte[] source);

    void database(int index, long keys, long expiring);

    void entry(StoredKey key);

    boolean hasRest();

    void writeRest(int maxBytes);

    void end();

    byte[] buffer();

    int size();

    void drained();
}
