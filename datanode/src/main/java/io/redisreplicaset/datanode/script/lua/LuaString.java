package io.redisreplicaset.datanode.script.lua;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// An immutable Lua byte string.
public final class LuaString extends LuaValue implements Comparable<LuaString> {
    public static final LuaString EMPTY = new LuaString(new byte[0]);

    /// The maximum number of bytes of a string that an error message includes.
    public static final int EXCERPT_BYTES = 64 * 1024;

    private final byte[] bytes;
    private int hash;

    /// @param bytes not copied; the caller must not modify them afterwards
    public LuaString(byte[] bytes) {
        this.bytes = bytes;
    }

    /// Creates a string from Latin-1 text, one byte per character.
    public static LuaString of(String latin) {
        return new LuaString(latin.getBytes(StandardCharsets.ISO_8859_1));
    }

    /// Converts a string that holds one raw byte per character into readable text, by decoding those bytes as
    /// UTF-8. Used for replies and the log.
    public static String decoded(String latin) {
        return new String(of(latin).bytes, StandardCharsets.UTF_8);
    }

    /// The inverse of [#decoded]: returns the text's UTF-8 bytes as Latin-1 characters.
    public static String encoded(String text) {
        return new LuaString(text.getBytes(StandardCharsets.UTF_8)).latin();
    }

    /// The backing array. Do not modify it.
    public byte[] bytes() {
        return bytes;
    }

    public int length() {
        return bytes.length;
    }

    /// Returns the unsigned byte at `index`.
    public int at(int index) {
        return bytes[index] & 0xFF;
    }

    /// Decodes the bytes as Latin-1, one character per byte.
    public String latin() {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /// Decodes a prefix of at most the given length as Latin-1.
    public String latin(int max) {
        return new String(bytes, 0, Math.min(max, bytes.length), StandardCharsets.ISO_8859_1);
    }

    /// Returns a bounded prefix of [#latin] for error messages, which is cheap even for a huge string.
    public String excerpt() {
        return latin(EXCERPT_BYTES);
    }

    /// Returns a copy with `latin` prepended.
    ///
    /// @throws LuaError if the script is out of memory
    public LuaString withPrefix(String latin, Meter meter) {
        meter.charge((long) latin.length() + bytes.length);
        byte[] both = Arrays.copyOf(of(latin).bytes, latin.length() + bytes.length);
        System.arraycopy(bytes, 0, both, latin.length(), bytes.length);
        return new LuaString(both);
    }

    /// Compares by unsigned byte value, as in the C locale.
    @Override
    public int compareTo(LuaString other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    /// Uses C Lua's hash function, which determines table iteration order and therefore the key order in JSON that
    /// scripts produce.
    @Override
    public int hashCode() {
        return hash != 0 ? hash : computeHash();
    }

    private int computeHash() {
        int value = bytes.length;
        int step = (bytes.length >> 5) + 1;
        for (int i = bytes.length; i >= step; i -= step) {
            value ^= (value << 5) + (value >>> 2) + (bytes[i - 1] & 0xFF);
        }
        hash = value;
        return value;
    }

    @Override
    public boolean equals(Object other) {
        return other == this || (other instanceof LuaString text && Arrays.equals(bytes, text.bytes));
    }

    @Override
    public String typeName() {
        return "string";
    }

    @Override
    public String toString() {
        return latin();
    }

    /// Like [#latin], but ends at the first NUL, as a C string does.
    public String beforeNul() {
        return beforeNul(bytes.length);
    }

    /// Returns the Latin-1 text before the first NUL, truncated to the given length.
    public String beforeNul(int max) {
        String text = latin(max);
        int nul = text.indexOf(0);
        return nul < 0 ? text : text.substring(0, nul);
    }
}
