package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.text.DecimalText;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// A borrowed view of an RDB string, or of a chunk of a long one. Visitors must not keep it: the next string reuses
/// this object, and usually its array.
public final class RdbString {
    private final byte[] digits = new byte[DecimalText.MAX_LENGTH];
    private byte[] array = digits;
    private int offset;
    private int length;
    private boolean isNumber;
    private long number;
    private boolean ownsArray;

    void of(byte[] array, int offset, int length) {
        this.array = array;
        this.offset = offset;
        this.length = length;
        isNumber = false;
        ownsArray = false;
    }

    /// Declares that the array holds exactly the content, and will not be reused.
    void ownsArray() {
        ownsArray = true;
    }

    /// Drops the reference to the array, which may be large.
    void clear() {
        of(digits, 0, 0);
    }

    void of(long number) {
        of(digits, 0, DecimalText.write(number, digits, 0));
        isNumber = true;
        this.number = number;
    }

    /// Copies the content of `other` into a reusable array and points this string at it.
    ///
    /// @param scratch the caller's array, which must not change while this string is in use
    /// @return that array, or a larger replacement
    byte[] copyOf(RdbString other, byte[] scratch) {
        byte[] enough = scratch.length < other.length ? new byte[Math.max(other.length, scratch.length * 2)] : scratch;
        System.arraycopy(other.array, other.offset, enough, 0, other.length);
        of(enough, 0, other.length);
        return enough;
    }

    /// The backing array, in which the content starts at [#offset]. Do not modify it.
    public byte[] array() {
        return array;
    }

    public int offset() {
        return offset;
    }

    public int length() {
        return length;
    }

    /// Whether the string was stored as the integer [#number]. Its bytes are then the decimal text.
    public boolean isNumber() {
        return isNumber;
    }

    public long number() {
        return number;
    }

    /// Returns the content in an array that the caller may keep, but not modify.
    public byte[] copy() {
        return ownsArray ? array : Arrays.copyOfRange(array, offset, offset + length);
    }

    /// Decodes the content as UTF-8.
    public String text() {
        return new String(array, offset, length, StandardCharsets.UTF_8);
    }
}
