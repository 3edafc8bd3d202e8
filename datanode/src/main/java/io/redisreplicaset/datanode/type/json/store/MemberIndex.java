package io.redisreplicaset.datanode.type.json.store;

import io.redisreplicaset.datanode.structure.CountedBTree;
import io.redisreplicaset.datanode.structure.KeyHash;
import io.redisreplicaset.datanode.structure.SeekPredicate;
import io.redisreplicaset.datanode.structure.TreeCursor;
import io.redisreplicaset.datanode.value.ValueParts;

/// Finds the chunk that holds a member of a large object. It is a B+ tree with one entry per member, sorted by the hash
/// of the name, which takes the place of the record, and then by the id of the chunk. Unlike a reference, an id stays
/// the same when its chunk is reallocated or defragmented.
final class MemberIndex {
    /// The average memory of an entry, in nodes that are two thirds full.
    static final int ENTRY_BYTES = 20;

    private final KeyHash hashing;
    private final CountedBTree entries;

    MemberIndex(ValueParts parts, int root) {
        this.hashing = parts.hashing();
        this.entries = new CountedBTree(parts.memory(), root);
    }

    int hash(byte[] name) {
        return hashing.hash(name, 0, name.length);
    }

    /// Returns a cursor at the first entry with this hash, if there is one.
    TreeCursor candidates(int hash) {
        return entries.find((_, entryHash) -> entryHash < hash);
    }

    void add(int hash, long chunkId) {
        entries.add(before(hash, chunkId), chunkId, hash, 1);
    }

    void remove(int hash, long chunkId) {
        entries.remove(before(hash, chunkId));
    }

    private static SeekPredicate before(int hash, long chunkId) {
        return (entryId, entryHash) -> entryHash < hash || (entryHash == hash && entryId < chunkId);
    }
}
