package io.redisreplicaset.datanode.script.lua;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Bytes that nobody changes.
public final class LuaString implements LuaValue, Comparable<LuaString> {
    public static final LuaString EMPTY = new LuaString(new byte[0]);

    /// So much of a string is in a message.
    public static final int EXCERPT_BYTES = 64 * 1024;

    private final byte[] bytes;
    private int hash;

    /// @param bytes not to be changed any more
    public LuaString(byte[] bytes) {
        this.bytes = bytes;
    }

    /// Text in which each character is one byte.
    public static LuaString of(String latin) {
        return new LuaString(latin.getBytes(StandardCharsets.ISO_8859_1));
    }

    /// What such characters say to a client or in the log, where text is UTF-8.
    public static String decoded(String latin) {
        return new String(of(latin).bytes, StandardCharsets.UTF_8);
    }

    /// The way back of [#decoded].
    public static String encoded(String text) {
        return new LuaString(text.getBytes(StandardCharsets.UTF_8)).latin();
    }

    /// The bytes themselves, not to be changed.
    public byte[] bytes() {
        return bytes;
    }

    public int length() {
        return bytes.length;
    }

    /// The byte at a place, 0 to 255.
    public int at(int index) {
        return bytes[index] & 0xFF;
    }

    /// The bytes as characters, one each.
    public String latin() {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /// The same of its beginning.
    public String latin(int most) {
        return new String(bytes, 0, Math.min(most, bytes.length), StandardCharsets.ISO_8859_1);
    }

    /// As much of [#latin] as belongs in a message: to copy that takes little, however long the string is.
    public String excerpt() {
        return latin(EXCERPT_BYTES);
    }

    /// A copy with some characters before it.
    ///
    /// @throws LuaError there is no memory for it
    public LuaString behind(String latin, Meter meter) {
        meter.take((long) latin.length() + bytes.length);
        byte[] both = Arrays.copyOf(of(latin).bytes, latin.length() + bytes.length);
        System.arraycopy(bytes, 0, both, latin.length(), bytes.length);
        return new LuaString(both);
    }

    /// The order of the bytes, as in the C locale.
    @Override
    public int compareTo(LuaString other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    /// Lua's own hash: the order in which a table tells its keys depends on it, and with that the text of every JSON
    /// object that a script makes.
    @Override
    public int hashCode() {
        if (hash == 0) {
            int value = bytes.length;
            int step = (bytes.length >> 5) + 1;
            for (int i = bytes.length; i >= step; i -= step) {
                value ^= (value << 5) + (value >>> 2) + (bytes[i - 1] & 0xFF);
            }
            hash = value;
        }
        return hash;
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

    /// The same as [#latin], as far as a function of C would read it.
    public String beforeNul() {
        return beforeNul(bytes.length);
    }

    /// The same of its beginning.
    public String beforeNul(int most) {
        String text = latin(most);
        int nul = text.indexOf(0);
        return nul < 0 ? text : text.substring(0, nul);
    }
}
