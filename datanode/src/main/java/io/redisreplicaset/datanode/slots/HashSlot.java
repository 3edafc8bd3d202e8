package io.redisreplicaset.datanode.slots;

/// Maps a key to its Redis Cluster hash slot: CRC16 (XMODEM) of the key or its hash tag, modulo 16,384.
public final class HashSlot {
    public static final int COUNT = 16_384;

    private static final int POLYNOMIAL = 0x1021;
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
        for (int i = from; i < end; i++) {
            crc = (crc << 8) ^ CRC_TABLE[((crc >>> 8) ^ bytes[i]) & 0xff];
        }
        return crc & (COUNT - 1);
    }

    private static char[] crcTable() {
        char[] table = new char[256];
        for (int i = 0; i < table.length; i++) {
            int crc = i << 8;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 0x8000) == 0 ? crc << 1 : (crc << 1) ^ POLYNOMIAL;
            }
            table[i] = (char) crc;
        }
        return table;
    }
}
