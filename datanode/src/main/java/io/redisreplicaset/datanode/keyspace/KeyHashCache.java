package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.structure.KeyHash;
import org.jspecify.annotations.Nullable;

/// Keeps the hashes that [Prefetch] has computed, so that the commands need not hash their keys again.
///
/// A key is identified by its range in a buffer, not by its content. The cache must therefore be cleared before that
/// buffer changes.
public final class KeyHashCache {
    private final KeyHash hashing;
    private final int[] offsets = new int[Prefetch.MAX_KEYS];
    private final int[] lengths = new int[Prefetch.MAX_KEYS];
    private final int[] hashes = new int[Prefetch.MAX_KEYS];
    private byte @Nullable [] buffer;
    private int count;

    /// Commands run in the order of the buffer, so a search starts where the previous one ended.
    private int next;

    KeyHashCache(KeyHash hashing) {
        this.hashing = hashing;
    }

    /// Starts caching the keys of another buffer.
    void begin(byte[] keys) {
        buffer = keys;
        count = 0;
        next = 0;
    }

    void add(int offset, int length, int hash) {
        offsets[count] = offset;
        lengths[count] = length;
        hashes[count++] = hash;
    }

    public void clear() {
        buffer = null;
    }

    /// Returns the key's cached hash, or computes it.
    @SuppressWarnings("ReferenceEquality") // an offset has a meaning only within the same array
    int hash(byte[] key, int offset, int length) {
        if (key == buffer) {
            while (next < count && offsets[next] < offset) {
                next++;
            }
            if (next < count && offsets[next] == offset && lengths[next] == length) {
                return hashes[next];
            }
        }
        return hashing.hash(key, offset, length);
    }
}
