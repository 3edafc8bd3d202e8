package io.redisreplicaset.datanode.persistence.rdb;

/// Reads the bytes of a listpack, ziplist, zipmap or intset for a [CompactEncodingReader], with bounds checks.
final class CheckedByteReader {
    private final byte[] array;
    private final int start;
    private final int end;
    private final long endOffset;
    private int at;

    /// @param endOffset where the string ends in the snapshot
    CheckedByteReader(RdbString string, long endOffset) {
        this.array = string.array();
        this.start = string.offset();
        this.end = start + string.length();
        this.endOffset = endOffset;
        this.at = start;
    }

    private void require(int bytes) throws RdbFormatException {
        if (bytes < 0 || bytes > end - at) {
            throw corrupt("" + Integer.toUnsignedLong(bytes) + " more bytes", "the end of the value");
        }
    }

    RdbFormatException corrupt(String expected, String got) {
        return new RdbFormatException(
                endOffset, expected + " at byte " + (at - start) + " of a compactly encoded value", got);
    }

    /// How many bytes were read.
    int position() {
        return at - start;
    }

    /// Checks that a count or length declared in the data matches the actual one. This server does not rely on
    /// declared values. But RESTORE payloads are forwarded unchanged to replicas, and a Redis replica does rely on
    /// them.
    void requireSame(String what, long found, long declared) throws RdbFormatException {
        if (found != declared) {
            throw corrupt(found + " as " + what, "" + declared);
        }
    }

    /// Reads and verifies the header's 4-byte total length.
    void readOwnLength() throws RdbFormatException {
        requireSame("the number of bytes", end - start, signedInteger(Integer.BYTES));
    }

    /// Rejects trailing bytes after the last element.
    void requireEnd() throws RdbFormatException {
        if (at != end) {
            throw corrupt("the end of the value", (end - at) + " more bytes");
        }
    }

    int unsigned() throws RdbFormatException {
        require(1);
        return array[at++] & 0xFF;
    }

    void skip(int bytes) throws RdbFormatException {
        require(bytes);
        at += bytes;
    }

    /// Reads a signed little-endian integer.
    long signedInteger(int bytes) throws RdbFormatException {
        require(bytes);
        long number = 0;
        for (int i = bytes - 1; i >= 0; i--) {
            number = i == bytes - 1 ? array[at + i] : number << Byte.SIZE | (array[at + i] & 0xFF);
        }
        at += bytes;
        return number;
    }

    /// Reads a big-endian 32-bit length.
    int bigEndianLength() throws RdbFormatException {
        return Integer.reverseBytes((int) signedInteger(Integer.BYTES));
    }

    void string(int length, RdbString into) throws RdbFormatException {
        require(length);
        into.of(array, at, length);
        at += length;
    }
}
