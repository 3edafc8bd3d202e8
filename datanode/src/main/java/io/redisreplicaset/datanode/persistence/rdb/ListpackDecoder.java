package io.redisreplicaset.datanode.persistence.rdb;

/// A listpack: Redis 7.0 and later.
///
/// @see <a href="https://github.com/antirez/listpack/blob/master/listpack.md">the listpack specification</a>
final class ListpackDecoder implements CompactEncodingReader {
    private static final int END = 0xFF;

    /// The header's element count if the actual count does not fit in the field.
    private static final int UNKNOWN_COUNT = 0xFFFF;

    private final CheckedByteReader bytes;
    private final long declaredCount;
    private int elements;

    ListpackDecoder(CheckedByteReader bytes) throws RdbFormatException {
        this.bytes = bytes;
        bytes.readOwnLength();
        this.declaredCount = bytes.signedInteger(Short.BYTES) & UNKNOWN_COUNT;
    }

    @Override
    public boolean next(RdbString into) throws RdbFormatException {
        int kind = bytes.unsigned();
        if (kind == END) {
            bytes.requireEnd();
            if (declaredCount != UNKNOWN_COUNT) {
                bytes.requireSame("the number of elements", elements, declaredCount);
            }
            return false;
        }
        int size = read(kind, into);
        // The backlen has 7 bits per byte, most significant first; all bytes but the first have the top bit set.
        int more = 0;
        for (int i = backLength(size) - 1; i >= 0; i--) {
            bytes.requireSame("a byte of the element's length", ((size >>> (7 * i)) & 0x7F) | more, bytes.unsigned());
            more = 0x80;
        }
        elements++;
        return true;
    }

    /// Decodes one listpack entry, and returns its size in bytes, excluding the backlen.
    private int read(int kind, RdbString into) throws RdbFormatException {
        int size = 1;
        if (kind < 0x80) {
            into.of(kind);
        } else if (kind < 0xC0) {
            size += kind & 0x3F;
            bytes.string(kind & 0x3F, into);
        } else if (kind < 0xE0) {
            int number = (kind & 0x1F) << 8 | bytes.unsigned();
            into.of(number >= 0x1000 ? number - 0x2000 : number);
            size += 1;
        } else if (kind < 0xF0) {
            int length = (kind & 0xF) << 8 | bytes.unsigned();
            bytes.string(length, into);
            size += 1 + length;
        } else if (kind == 0xF0) {
            int length = (int) bytes.signedInteger(Integer.BYTES);
            bytes.string(length, into);
            size += Integer.BYTES + length;
        } else {
            int width = switch (kind) {
                case 0xF1 -> 2;
                case 0xF2 -> 3;
                case 0xF3 -> 4;
                case 0xF4 -> 8;
                default -> throw bytes.corrupt("an element of a listpack", RdbInput.hex(kind));
            };
            into.of(bytes.signedInteger(width));
            size += width;
        }
        return size;
    }

    /// Returns the size in bytes of the backlen, the length stored after an entry for backward traversal.
    private static int backLength(int size) {
        return size <= 127 ? 1 : size < 16_383 ? 2 : size < 2_097_151 ? 3 : size < 268_435_455 ? 4 : 5;
    }
}
