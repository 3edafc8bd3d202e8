package io.redisreplicaset.datanode.persistence.rdb;

/// Decodes an intset: integers of equal width in ascending order.
final class IntsetDecoder implements CompactEncodingReader {
    private final CheckedByteReader bytes;
    private final int width;
    private long left;
    private boolean hasLast;
    private long last;

    IntsetDecoder(CheckedByteReader bytes) throws RdbFormatException {
        this.bytes = bytes;
        this.width = (int) bytes.signedInteger(Integer.BYTES);
        this.left = Integer.toUnsignedLong((int) bytes.signedInteger(Integer.BYTES));
        if (width != 2 && width != 4 && width != 8) {
            throw bytes.corrupt("numbers of 2, 4 or 8 bytes", "" + width);
        }
    }

    @Override
    public boolean next(RdbString into) throws RdbFormatException {
        if (left == 0) {
            bytes.requireEnd();
            return false;
        }
        left--;
        long number = bytes.signedInteger(width);
        if (hasLast && number <= last) {
            throw bytes.corrupt("a number above " + last, "" + number);
        }
        hasLast = true;
        last = number;
        into.of(number);
        return true;
    }
}
