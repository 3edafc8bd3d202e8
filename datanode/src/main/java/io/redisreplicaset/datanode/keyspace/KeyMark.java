package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.structure.Table;

/// Remembers a key across commands without a copy of its name, which may be long. A key that has got another record
/// since is not found again: this is for work that may be left undone.
record KeyMark(int database, int hash, int record) {
    static KeyMark of(int database, StoredKey key, KeyHash hashing) {
        return new KeyMark(database, key.hash(hashing), key.record());
    }

    /// Whether the key is still in a table. Its record may be free by now, or that of another key.
    ///
    /// @param view goes to the key, if it is
    boolean isIn(Table table, StoredKey view, KeyHash hashing) {
        return table.has(hash, record) && view.of(record).hash(hashing) == hash;
    }
}
