package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.LittleEndian;
import io.redisreplicaset.datanode.text.DecimalText;

/// Encodes one listpack entry: type, length, data, and the backlen for reverse traversal. A canonical decimal string is
/// stored as an integer of 1 to 9 bytes.
///
/// @see <a href="https://github.com/antirez/listpack/blob/master/listpack.md">the listpack specification</a>
final class ListpackEntry {
    /// Marks a listpack entry as a string of up to 63 bytes, with the length in the low bits of the same byte. The
    /// constants below mark the other entry types.
    static final int SMALL_STRING = 0x80;

    static final int SMALL_NUMBER = 0xC0;
    static final int MIDDLE_STRING = 0xE0;
    static final int LARGE_STRING = 0xF0;
    static final int INT16 = 0xF1;
    static final int INT24 = 0xF2;
    static final int INT32 = 0xF3;
    static final int INT64 = 0xF4;
    static final int END = 0xFF;

    /// The maximum size of an integer entry, and the maximum overhead of a string entry, in bytes.
    static final int MAX_OVERHEAD = 10;

    private ListpackEntry() {}

    /// Encodes an entry into `to`, which needs space for the value plus [#MAX_OVERHEAD] bytes.
    ///
    /// @return the offset after the entry
    static int encode(byte[] value, int offset, int length, byte[] to, int at) {
        if (DecimalText.isLong(value, offset, length)) {
            return encode(DecimalText.parse(value, offset, length), to, at);
        }
        int head = encodeHead(length, to, at);
        System.arraycopy(value, offset, to, at + head, length);
        return finish(to, at, head + length);
    }

    static int encode(long number, byte[] to, int at) {
        return finish(to, at, encodeNumber(number, to, at));
    }

    private static int finish(byte[] to, int at, int length) {
        return at + length + backLength(to, at + length, length);
    }

    /// Encodes a string entry's header, and returns the header's size in bytes.
    static int encodeHead(int length, byte[] to, int at) {
        if (length < 64) {
            to[at] = (byte) (SMALL_STRING | length);
            return 1;
        }
        if (length < 4096) {
            to[at] = (byte) (MIDDLE_STRING | (length >> 8));
            to[at + 1] = (byte) length;
            return 2;
        }
        to[at] = (byte) LARGE_STRING;
        LittleEndian.putInt(to, at + 1, length);
        return 5;
    }

    /// Encodes an integer in its smallest listpack form, and returns the encoded size in bytes.
    private static int encodeNumber(long number, byte[] to, int at) {
        if (number >= 0 && number <= 127) {
            to[at] = (byte) number;
            return 1;
        }
        if (number >= -4096 && number <= 4095) {
            to[at] = (byte) (SMALL_NUMBER | ((number >> 8) & 0x1F));
            to[at + 1] = (byte) number;
            return 2;
        }
        LittleEndian.putLong(to, at + 1, number);
        if (number == (short) number) {
            to[at] = (byte) INT16;
            return 3;
        }
        if (number >= -(1 << 23) && number < 1 << 23) {
            to[at] = (byte) INT24;
            return 4;
        }
        boolean isInt = number == (int) number;
        to[at] = (byte) (isInt ? INT32 : INT64);
        return isInt ? 5 : 9;
    }

    /// Writes an entry's backlen, which is read backwards: 7 bits per byte, most significant first.
    ///
    /// @return the number of bytes written
    static int backLength(byte[] to, int at, int length) {
        int size = backLengthSize(length);
        for (int i = 0; i < size; i++) {
            int bits = (length >>> (7 * (size - 1 - i))) & 127;
            to[at + i] = (byte) (i == 0 ? bits : bits | 128);
        }
        return size;
    }

    /// Returns the size in bytes of the length field that ends a listpack entry (the backlen). The limits are
    /// deliberately off by one, to match Redis: 16,383 takes three bytes although it would fit in two.
    static int backLengthSize(int length) {
        return length <= 127 ? 1 : length < 16_383 ? 2 : length < 2_097_151 ? 3 : length < 268_435_455 ? 4 : 5;
    }
}
