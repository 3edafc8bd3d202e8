package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.LittleEndian;
import io.redisreplicaset.datanode.structure.PackedElements;
import io.redisreplicaset.datanode.structure.PackedReader;

/// The score of a member in a packed row: a whole number as its digits, which the row keeps as a number; any other
/// as a letter and its 64 bits.
final class PackedScore {
    private static final double MOST_WHOLE = 1L << 53;
    private static final byte BITS = 'd';

    private PackedScore() {}

    static void add(PackedElements elements, double score) {
        long whole = (long) score;
        if (whole == score && Math.abs(score) <= MOST_WHOLE) {
            elements.add(whole);
            return;
        }
        byte[] bytes = new byte[1 + Long.BYTES];
        bytes[0] = BITS;
        LittleEndian.putLong(bytes, 1, Double.doubleToRawLongBits(score));
        elements.add(bytes, 0, bytes.length);
    }

    static double read(PackedReader row, int at) {
        return row.isNumber(at)
                ? row.number(at)
                : Double.longBitsToDouble(row.data().getLong(row.stringAt(at) + 1));
    }
}
