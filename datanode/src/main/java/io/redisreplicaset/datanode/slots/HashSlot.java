package io.redisreplicaset.datanode.slots;

/// Maps a key to its Redis Cluster hash slot: CRC16 (XMODEM) of the key or its hash tag, modulo 16,384.
public final class HashSlot {
    public static final int COUNT = 16_384;

    private static final int POLYNOMIAL = 0x1021;

    /// The CRC takes this many bytes per step. Their table lookups are independent, so the CPU overlaps them.
    private static final int STEP = 4;

    /// At index `256 * n + b`, the CRC of the byte `b` followed by `n` zero bytes.
    private static final char[] CRC_TABLE = crcTable();

    private HashSlot() {}

    public static int of(byte[] key) {
        return of(key, 0, key.length);
    }

    /// The hash tag is the text between the first `{` and the next `}`, unless that is empty.
    public static int of(byte[] bytes, int offset, int length) {
        int end = offset + length;
        int tagStart = indexOf('{', bytes, offset, end) + 1;
        int tagEnd = indexOf('}', bytes, tagStart, end);
        return tagStart < tagEnd && tagEnd < end ? hash(bytes, tagStart, tagEnd) : hash(bytes, offset, end);
    }

    private static int indexOf(char wanted, byte[] bytes, int from, int end) {
        for (int i = from; i < end; i++) {
            if (bytes[i] == wanted) {
                return i;
            }
        }
        return end;
    }

    private static int hash(byte[] bytes, int from, int end) {
        int crc = 0;
        int i = from;
        for (; i <= end - STEP; i += STEP) {
            int low = crcOf(bytes[i + 2], 1) ^ crcOf(bytes[i + 3], 0);
            crc = crcOf(bytes[i] ^ (crc >>> 8), 3) ^ crcOf(bytes[i + 1] ^ crc, 2) ^ low;
        }
        for (; i < end; i++) {
            crc = (crc << 8) ^ crcOf(bytes[i] ^ (crc >>> 8), 0);
        }
        return crc & (COUNT - 1);
    }

    private static int crcOf(int lowByte, int followingZeros) {
        return CRC_TABLE[256 * followingZeros + (lowByte & 0xff)];
    }

    private static char[] crcTable() {
        char[] table = new char[256 * STEP];
        for (int i = 0; i < table.length; i++) {
            int crc = i < 256 ? i << 8 : table[i - 256];
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 0x8000) == 0 ? crc << 1 : (crc << 1) ^ POLYNOMIAL;
            }
            table[i] = (char) crc;
        }
        return table;
    }
}
