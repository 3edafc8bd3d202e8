package io.redisreplicaset.datanode.command.family.shared;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// MurmurHash64A, which Redis uses for HyperLogLogs and Bloom filters. Their stored bits depend on it.
///
/// Source: Austin Appleby, MurmurHash2, which is in the public domain.
public final class ElementHash {
    private static final long FACTOR = 0xc6a4a7935bd1e995L;
    private static final int SHIFT = 47;
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private ElementHash() {}

    public static long of(byte[] bytes, int offset, int length, long seed) {
        long hash = seed ^ (length * FACTOR);
        int at = offset;
        int end = offset + length;
        for (; at <= end - Long.BYTES; at += Long.BYTES) {
            long block = (long) LONG.get(bytes, at) * FACTOR;
            block ^= block >>> SHIFT;
            hash = (hash ^ (block * FACTOR)) * FACTOR;
        }
        if (at < end) {
            for (int i = end - 1; i >= at; i--) {
                hash ^= (bytes[i] & 0xffL) << (8 * (i - at));
            }
            hash *= FACTOR;
        }
        hash = (hash ^ (hash >>> SHIFT)) * FACTOR;
        return hash ^ (hash >>> SHIFT);
    }
}
