package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.LittleEndian;
import org.jspecify.annotations.Nullable;

/// SipHash-1-3 with a secret chosen at startup, so that clients cannot craft colliding keys. Main thread only.
///
/// @see <a href="https://www.aumasson.jp/siphash/siphash.pdf">Aumasson, Bernstein: SipHash, a fast short-input PRF</a>
public final class KeyHash {
    private final long secret0;
    private final long secret1;

    /// A reusable buffer into which an off-heap key is copied for hashing. A longer key passes through it in
    /// parts, so its length must be a multiple of 8.
    private final byte[] scratch = new byte[4096];

    public KeyHash(long secret0, long secret1) {
        this.secret0 = secret0;
        this.secret1 = secret1;
    }

    /// Takes the first 16 bytes of `seed` as the secret.
    public static KeyHash of(byte[] seed) {
        return new KeyHash(LittleEndian.getLong(seed, 0), LittleEndian.getLong(seed, Long.BYTES));
    }

    /// Identifies the secret without revealing it: the hash of the empty key.
    public int fingerprint() {
        return hash(scratch, 0, 0);
    }

    public int hash(DataReader data, long at, int length) {
        return hash(scratch, 0, length, data, at);
    }

    public int hash(byte[] bytes, int offset, int length) {
        return hash(bytes, offset, length, null, 0);
    }

    /// @param source if not null, the key is at `position` there, and `bytes` is a buffer for it
    private int hash(byte[] bytes, int offset, int length, @Nullable DataReader source, long position) {
        long v0 = secret0 ^ 0x736f6d6570736575L;
        long v1 = secret1 ^ 0x646f72616e646f6dL;
        long v2 = secret0 ^ 0x6c7967656e657261L;
        long v3 = secret1 ^ 0x7465646279746573L;
        int at = offset;
        for (int done = 0; done < length; ) {
            int count = length;
            if (source != null) {
                count = Math.min(length - done, bytes.length);
                source.copyOut(position + done, bytes, 0, count);
                at = 0;
            }
            done += count;
            int fullWordsEnd = at + (count & ~7);
            for (; at < fullWordsEnd; at += 8) {
                long word = LittleEndian.getLong(bytes, at);
                v3 ^= word;
                v0 += v1;
                v1 = Long.rotateLeft(v1, 13) ^ v0;
                v0 = Long.rotateLeft(v0, 32);
                v2 += v3;
                v3 = Long.rotateLeft(v3, 16) ^ v2;
                v0 += v3;
                v3 = Long.rotateLeft(v3, 21) ^ v0;
                v2 += v1;
                v1 = Long.rotateLeft(v1, 17) ^ v2;
                v2 = Long.rotateLeft(v2, 32);
                v0 ^= word;
            }
        }
        long last = (long) length << 56;
        for (int i = 0; i < (length & 7); i++) {
            last |= (bytes[at + i] & 0xFFL) << (8 * i);
        }
        v3 ^= last;
        // SipHash-1-3: one compression round for the last word, then three finalization rounds.
        for (int round = 0; round < 4; round++) {
            v0 += v1;
            v1 = Long.rotateLeft(v1, 13) ^ v0;
            v0 = Long.rotateLeft(v0, 32);
            v2 += v3;
            v3 = Long.rotateLeft(v3, 16) ^ v2;
            v0 += v3;
            v3 = Long.rotateLeft(v3, 21) ^ v0;
            v2 += v1;
            v1 = Long.rotateLeft(v1, 17) ^ v2;
            v2 = Long.rotateLeft(v2, 32);
            if (round == 0) {
                v0 ^= last;
                v2 ^= 0xff;
            }
        }
        long hash = v0 ^ v1 ^ v2 ^ v3;
        return (int) (hash ^ (hash >>> 32));
    }
}
