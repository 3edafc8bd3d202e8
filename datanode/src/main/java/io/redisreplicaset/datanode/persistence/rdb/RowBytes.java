package io.redisreplicaset.datanode.persistence.rdb;

/// The bytes of an [ElementRow], read from the first to the last. No length in them is believed before it is checked.
final class RowBytes {
    private final byte[] array;
    private final int start;
    private final int end;
    private final long endOffset;
    private int at;

    /// @param endOffset where the string ends in the snapshot
    RowBytes(RdbString string, long endOffset) {
        this.array = string.array();
        this.start = string.offset();
        this.end = start + string.length();
        this.endOffset = endOffset;
        this.at = start;
    }

    private void require(int bytes) throws RdbFormatException {
        if (bytes < 0 || bytes > end - at) {
            throw damaged("" + Integer.toUnsignedLong(bytes) + " more bytes", "the end of the row");
        }
    }

    RdbFormatException damaged(String wanted, String got) {
        return new RdbFormatException(endOffset, wanted + " at byte " + (at - start) + " of a packed value", got);
    }

    /// How many bytes were read.
    int position() {
        return at - start;
    }

    /// Refuses a row that says something else of itself than what is there. This node needs none of these numbers, but
    /// a redis-server that is its replica gets the bytes of a RESTORE as they came, and believes them.
    void requireSame(String what, long found, long noted) throws RdbFormatException {
        if (found != noted) {
            throw damaged(found + " as " + what, "" + noted);
        }
    }

    /// Reads the four bytes in which a row notes its own length.
    void readOwnLength() throws RdbFormatException {
        requireSame("the number of bytes", end - start, whole(Integer.BYTES));
    }

    /// Refuses bytes after the last element.
    void requireEnd() throws RdbFormatException {
        if (at != end) {
            throw damaged("the end of the row", (end - at) + " more bytes");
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

    /// A signed number, the lowest byte first.
    long whole(int bytes) throws RdbFormatException {
        require(bytes);
        long number = 0;
        for (int i = bytes - 1; i >= 0; i--) {
            number = i == bytes - 1 ? array[at + i] : number << Byte.SIZE | (array[at + i] & 0xFF);
        }
        at += bytes;
        return number;
    }

    /// A length of 32 bits, the highest byte first.
    int bigEndianLength() throws RdbFormatException {
        return Integer.reverseBytes((int) whole(Integer.BYTES));
    }

    void string(int length, RdbString into) throws RdbFormatException {
        require(length);
        into.of(array, at, length);
        at += length;
    }
}
