package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.LittleEndian;
import io.redisreplicaset.datanode.structure.ListpackBatch;
import io.redisreplicaset.datanode.structure.ListpackReader;

/// Encodes a sorted set score in a listpack: an integral score as an integer entry, any other as a marker letter
/// followed by the double's 64 bits.
final class PackedScore {
    private static final double MAX_EXACT_INTEGER = 1L << 53;
    private static final byte BITS = 'd';

    private PackedScore() {}

    static void add(ListpackBatch elements, double score) {
        long truncated = (long) score;
        if (truncated == score && Math.abs(score) <= MAX_EXACT_INTEGER) {
            elements.add(truncated);
            return;
        }
        byte[] bytes = new byte[1 + Long.BYTES];
        bytes[0] = BITS;
        LittleEndian.putLong(bytes, 1, Double.doubleToRawLongBits(score));
        elements.add(bytes, 0, bytes.length);
    }

    static double read(ListpackReader listpack, int at) {
        return listpack.isNumber(at)
                ? listpack.number(at)
                : Double.longBitsToDouble(listpack.data().getLong(listpack.stringAt(at) + 1));
    }
}
