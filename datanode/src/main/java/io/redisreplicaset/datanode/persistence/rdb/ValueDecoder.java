package io.redisreplicaset.datanode.persistence.rdb;

/// Decodes the tokens after a key and passes the value to the visitor. Reused for all values of its type.
abstract class ValueDecoder implements RdbRecord {
    int database;
    RdbString key = new RdbString();
    long expireAtMillis;

    /// The position of the value's type byte in the snapshot, for error messages.
    long typeOffset;

    /// Sets the key whose value is decoded next.
    ///
    /// @param key stays valid until the value is complete
    final void key(int database, RdbString key, long expireAtMillis) {
        this.database = database;
        this.key = key;
        this.expireAtMillis = expireAtMillis;
    }
}
