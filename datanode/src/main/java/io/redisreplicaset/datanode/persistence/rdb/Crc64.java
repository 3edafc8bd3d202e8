package io.redisreplicaset.datanode.persistence.rdb;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// The checksum at the end of a snapshot: CRC-64 with the Jones polynomial, bits reflected, starting from 0 and not
/// inverted at the end. `123456789` gives `e9c6d914c4b8d9ca`.
///
/// Sixteen bytes a step with one table for each of them, since every byte of a snapshot passes here.
///
/// @see <a href="https://reveng.sourceforge.io/crc-catalogue/17plus.htm#crc.cat.crc-64-redis">CRC catalogue:
///     CRC-64/REDIS</a>
final class Crc64 {
    private static final long REFLECTED_POLYNOMIAL = 0x95ac9329ac4bc9b5L;
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int ROW = 256;
    private static final int STEP = 16;

    /// All lookup tables share one array of known length, so the JIT can eliminate bounds checks.
    private static final long[] TABLES = tables();

    private long value;

    long value() {
        return value;
    }

    void update(byte[] bytes, int offset, int length) {
        long crc = value;
        int at = offset;
        int end = offset + length;
        for (int wholeEnd = offset + (length & -STEP); at < wholeEnd; at += STEP) {
            crc = ofWord((long) LONG.get(bytes, at + 8), 0) ^ ofWord(crc ^ (long) LONG.get(bytes, at), 8);
        }
        for (; at < end; at++) {
            crc = TABLES[(int) ((crc ^ bytes[at]) & 0xff)] ^ (crc >>> 8);
        }
        value = crc;
    }

    /// Returns the CRC contribution of an 8-byte word that has `following` more bytes after it.
    private static long ofWord(long word, int following) {
        return ofHalf((int) word, following + Integer.BYTES) ^ ofHalf((int) (word >>> Integer.SIZE), following);
    }

    /// The lookups are combined in pairs, which keeps the chain of dependent instructions short.
    private static long ofHalf(int half, int following) {
        int first = following * ROW;
        long low = TABLES[first + 3 * ROW + (half & 0xff)] ^ TABLES[first + 2 * ROW + ((half >>> 8) & 0xff)];
        long high = TABLES[first + ROW + ((half >>> 16) & 0xff)] ^ TABLES[first + (half >>> 24)];
        return low ^ high;
    }

    /// `tables[k * ROW + b]` is the CRC contribution of byte `b` when `k` more bytes follow it.
    private static long[] tables() {
        long[] tables = new long[STEP * ROW];
        for (int b = 0; b < ROW; b++) {
            long crc = b;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 1) == 0 ? crc >>> 1 : (crc >>> 1) ^ REFLECTED_POLYNOMIAL;
            }
            tables[b] = crc;
        }
        for (int k = 1; k < STEP; k++) {
            for (int b = 0; b < ROW; b++) {
                long before = tables[(k - 1) * ROW + b];
                tables[k * ROW + b] = tables[(int) (before & 0xff)] ^ (before >>> 8);
            }
        }
        return tables;
    }
}
