package io.redisreplicaset.datanode.persistence.rdb;

/// Decodes a zipmap, the encoding of small hashes before Redis 2.6.
final class ZipmapDecoder implements CompactEncodingReader {
    private static final int END = 0xFF;
    private static final int LONG_LENGTH = 0xFE;

    /// The header's field count if the actual count does not fit in its byte.
    private static final int UNKNOWN_COUNT = 0xFE;

    private final CheckedByteReader bytes;
    private final int declaredCount;
    private int fields;
    private boolean isValue;

    ZipmapDecoder(CheckedByteReader bytes) throws RdbFormatException {
        this.bytes = bytes;
        this.declaredCount = bytes.unsigned();
    }

    @Override
    public boolean next(RdbString into) throws RdbFormatException {
        int length = bytes.unsigned();
        if (length == END && !isValue) {
            bytes.requireEnd();
            if (declaredCount != UNKNOWN_COUNT) {
                bytes.requireSame("the number of fields", fields, declaredCount);
            }
            return false;
        }
        if (length == LONG_LENGTH) {
            length = (int) bytes.signedInteger(Integer.BYTES);
        }
        int unused = isValue ? bytes.unsigned() : 0;
        bytes.string(length, into);
        bytes.skip(unused);
        fields += isValue ? 1 : 0;
        isValue = !isValue;
        return true;
    }
}
