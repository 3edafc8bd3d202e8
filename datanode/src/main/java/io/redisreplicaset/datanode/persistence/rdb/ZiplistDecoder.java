package io.redisreplicaset.datanode.persistence.rdb;

/// A ziplist: up to Redis 6.2.
final class ZiplistDecoder implements CompactEncodingReader {
    private static final int HEADER = 10;
    private static final int END = 0xFF;
    private static final int LONG_LENGTH_BEFORE = 0xFE;

    /// The header's element count if the actual count does not fit in the field.
    private static final int UNKNOWN_COUNT = 0xFFFF;

    private final CheckedByteReader bytes;
    private final long declaredTailOffset;
    private final long declaredCount;
    private int lastAt = HEADER;
    private int elements;

    ZiplistDecoder(CheckedByteReader bytes) throws RdbFormatException {
        this.bytes = bytes;
        bytes.readOwnLength();
        this.declaredTailOffset = bytes.signedInteger(Integer.BYTES);
        this.declaredCount = bytes.signedInteger(Short.BYTES) & UNKNOWN_COUNT;
    }

    @Override
    public boolean next(RdbString into) throws RdbFormatException {
        int at = bytes.position();
        long lengthBefore = bytes.unsigned();
        if (lengthBefore == END) {
            bytes.requireSame("the offset of the last element", lastAt, declaredTailOffset);
            bytes.requireEnd();
            if (declaredCount != UNKNOWN_COUNT) {
                bytes.requireSame("the number of elements", elements, declaredCount);
            }
            return false;
        }
        if (lengthBefore == LONG_LENGTH_BEFORE) {
            lengthBefore = bytes.signedInteger(Integer.BYTES);
        }
        bytes.requireSame("the length of the element before", at - lastAt, lengthBefore);
        lastAt = at;
        elements++;
        int kind = bytes.unsigned();
        switch (kind >>> 6) {
            case 0 -> bytes.string(kind & 0x3F, into);
            case 1 -> bytes.string((kind & 0x3F) << 8 | bytes.unsigned(), into);
            case 2 -> bytes.string(bytes.bigEndianLength(), into);
            default -> into.of(number(kind));
        }
        return true;
    }

    private long number(int kind) throws RdbFormatException {
        return switch (kind) {
            case 0xC0 -> bytes.signedInteger(2);
            case 0xD0 -> bytes.signedInteger(4);
            case 0xE0 -> bytes.signedInteger(8);
            case 0xF0 -> bytes.signedInteger(3);
            case 0xFE -> bytes.signedInteger(1);
            default -> {
                if (kind < 0xF1 || kind > 0xFD) {
                    throw bytes.corrupt("an element of a ziplist", RdbInput.hex(kind));
                }
                yield (kind & 0xF) - 1L; // a small integer stored in the encoding byte
            }
        };
    }
}
