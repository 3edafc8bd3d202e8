package io.redisreplicaset.datanode.engine.slots;

import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.keyspace.StringBatchInserter;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.resp.Request;

/// Applies the MSET commands of a slot migration the way an RDB is loaded. They carry most keys, and a hidden key
/// needs none of the dispatcher's lookups and notifications.
final class StringBatchImport {
    private StringBatchImport() {}

    static boolean accepts(Request request) {
        return request.is(0, "mset")
                && request.count() % 2 == 1
                && request.count() / 2 <= StringBatchInserter.MAX_BATCH
                && !request.hasOffHeap();
    }

    /// Stores and propagates the keys. Returns false if memory is short; the import must then fail.
    static boolean apply(ShardParts parts, int database, Request request) {
        Keyspace keyspace = parts.dataset().keyspace();
        if (!keyspace.prepare(request.argumentBytes(), request.count())) {
            return false;
        }
        StringBatchInserter batch = keyspace.database(database).newStrings();
        try {
            for (int key = 1; key < request.count(); key += 2) {
                batch.add(
                        request.buffer(),
                        request.offset(key),
                        request.length(key),
                        request.buffer(),
                        request.offset(key + 1),
                        request.length(key + 1),
                        StoredKey.NO_EXPIRY);
            }
            byte[] _ = batch.flush();
        } catch (MemoryRefusedException _) {
            batch.discard();
            return false;
        } finally {
            keyspace.endCommand();
        }
        parts.stats().dirty += request.count() / 2;
        parts.writePath().propagation().gatherImported(database, request);
        parts.writePath().propagation().commit(true);
        return true;
    }
}
