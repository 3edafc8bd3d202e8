package io.redisreplicaset.datanode.persistence.digest;

import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.persistence.rdb.KeyWriter;
import io.redisreplicaset.datanode.persistence.rdb.RdbWriter;
import org.jspecify.annotations.Nullable;

/// Writes an RDB whose last record is the aux field [Digest#FIELD]. The digest is computed from the keys in memory, so
/// unlike a checksum of the file it also reveals a fault in writing or reading the RDB.
public final class DigestedRdbWriter implements KeyWriter {
    private final RdbWriter rdb;
    private final DigestWriter digest;

    /// The key that is still being written. It is hashed afterwards, so that one reader uses it at a time.
    private @Nullable StoredKey unhashed;

    /// @param rdb has written everything that precedes the keys
    /// @param digest has hashed the same function libraries
    public DigestedRdbWriter(RdbWriter rdb, DigestWriter digest) {
        this.rdb = rdb;
        this.digest = digest;
    }

    @Override
    public void library(byte[] source) {
        rdb.library(source);
        digest.library(source);
    }

    @Override
    public void database(int index, long keys, long expiring) {
        rdb.database(index, keys, expiring);
        digest.database(index, keys, expiring);
    }

    @Override
    public void entry(StoredKey key) {
        rdb.entry(key);
        unhashed = key;
        hashIfWritten();
    }

    private void hashIfWritten() {
        if (unhashed != null && !rdb.hasRest()) {
            digest.entry(unhashed);
            unhashed = null;
        }
    }

    @Override
    public boolean hasRest() {
        return rdb.hasRest() || digest.hasRest();
    }

    @Override
    public void writeRest(int maxBytes) {
        if (rdb.hasRest()) {
            rdb.writeRest(maxBytes);
            hashIfWritten();
        } else {
            digest.writeRest(maxBytes);
        }
    }

    @Override
    public void end() {
        rdb.aux(Digest.FIELD, digest.digest().text());
        rdb.end();
    }

    @Override
    public byte[] buffer() {
        return rdb.buffer();
    }

    @Override
    public int size() {
        return rdb.size();
    }

    @Override
    public void drained() {
        rdb.drained();
    }
}
