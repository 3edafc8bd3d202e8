package io.redisreplicaset.datanode.command.family.bits;

import io.redisreplicaset.datanode.keyspace.StoredString;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// Counts and finds bits in a string, reading it in chunks through a small buffer.
final class BitParts {
    private static final int PART_BYTES = 8 * 1024;
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final StoredString string;
    private final byte[] part;

    BitParts(StoredString string) {
        this.string = string;
        // The buffer is read 8 bytes at a time, so round its size up to a multiple of 8 (at least 8).
        this.part = new byte[Math.min(PART_BYTES, (string.length() | 7) + 1)];
    }

    /// Copies a chunk into the buffer, and pads it with `filler` to a multiple of 8 bytes.
    ///
    /// @return the number of longs in the buffer
    private int read(long from, int bytes, byte filler) {
        string.copyOut((int) from, part, 0, bytes);
        int end = (bytes + 7) & ~7;
        for (int i = bytes; i < end; i++) {
            part[i] = filler;
        }
        return end / Long.BYTES;
    }

    /// Sets the bits outside the range `firstBit` to `lastBit` to `value`, so that a count or search ignores them.
    /// Only the buffered copy of the string changes.
    private void overwriteEnds(long from, int bytes, long firstBit, long lastBit, boolean value) {
        long start = 8 * from;
        if (firstBit > start) {
            int before = 0xff00 >> (firstBit - start) & 0xff;
            part[0] = (byte) (value ? part[0] | before : part[0] & ~before);
        }
        long end = start + 8L * bytes - 1;
        if (lastBit < end) {
            int behind = (1 << (end - lastBit)) - 1;
            part[bytes - 1] = (byte) (value ? part[bytes - 1] | behind : part[bytes - 1] & ~behind);
        }
    }

    /// Counts the set bits from `firstBit` to `lastBit`, inclusive.
    long count(long firstBit, long lastBit) {
        long count = 0;
        long end = lastBit / 8 + 1;
        for (long from = firstBit / 8; from < end; from += part.length) {
            int bytes = (int) Math.min(part.length, end - from);
            int longs = read(from, bytes, (byte) 0);
            overwriteEnds(from, bytes, firstBit, lastBit, false);
            for (int i = 0; i < longs; i++) {
                count += Long.bitCount((long) LONG.get(part, i * Long.BYTES));
            }
        }
        return count;
    }

    /// The offset of the first bit that equals `isSet` in the inclusive range; -1 if there is none.
    long find(boolean isSet, long firstBit, long lastBit) {
        long end = lastBit / 8 + 1;
        for (long from = firstBit / 8; from < end; from += part.length) {
            int bytes = (int) Math.min(part.length, end - from);
            int longs = read(from, bytes, (byte) (isSet ? 0 : -1));
            overwriteEnds(from, bytes, firstBit, lastBit, !isSet);
            for (int i = 0; i < longs; i++) {
                long bits = (long) LONG.get(part, i * Long.BYTES) ^ (isSet ? 0 : -1);
                if (bits != 0) {
                    return 8 * from + 64L * i + Long.numberOfLeadingZeros(bits);
                }
            }
        }
        return -1;
    }
}
