package io.redisreplicaset.datanode.type.json.text;

import io.redisreplicaset.datanode.memory.LittleEndian;

/// Escapes strings as RedisJSON does: only quotes, backslashes and control characters below U+0020.
public final class JsonEscapes {
    /// The longest escape sequence, which stands for one byte.
    public static final int MAX_EXPANSION = 6;

    /// Text is copied in words, so this much after its end may be overwritten.
    public static final int SPARE_BYTES = Long.BYTES;

    private static final String HEX_DIGITS = "0123456789abcdef";
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    /// Writes the bytes in `[from, to)`, and returns the offset after them.
    ///
    /// @param target must have space for [#MAX_EXPANSION] times as many bytes, and [#SPARE_BYTES] more
    public static int write(byte[] text, int from, int to, byte[] target, int offset) {
        int in = from;
        int out = offset;
        while (in < to) {
            if (text.length - in >= Long.BYTES) {
                long word = LittleEndian.getLong(text, in);
                LittleEndian.putLong(target, out, word);
                int plain = Math.min(to - in, Long.numberOfTrailingZeros(firstEscape(word)) / Byte.SIZE);
                in += plain;
                out += plain;
                if (plain == Long.BYTES || in == to) {
                    continue;
                }
            }
            byte b = text[in++];
            if (isPlain(b)) {
                target[out++] = b;
            } else {
                out = writeEscape(b, target, out);
            }
        }
        return out;
    }

    /// The length of a byte once it is escaped.
    public static int length(byte b) {
        return isPlain(b) ? 1 : letter(b) == 'u' ? MAX_EXPANSION : 2;
    }

    private static boolean isPlain(byte b) {
        return (b & 0xFF) >= ' ' && b != '"' && b != '\\';
    }

    /// Whether any of eight bytes needs an escape sequence.
    public static boolean needsEscape(long word) {
        return firstEscape(word) != 0;
    }

    /// Returns a word whose lowest set bit is in the first byte that needs an escape sequence.
    private static long firstEscape(long word) {
        // A subtraction borrows from a byte's high bit if the byte is below the subtrahend.
        long borrows = (word - ONES * ' ') | ((word ^ (ONES * '"')) - ONES) | ((word ^ (ONES * '\\')) - ONES);
        return borrows & ~word & HIGH_BITS;
    }

    private static char letter(byte escaped) {
        return switch (escaped) {
            case '"', '\\' -> (char) escaped;
            case '\b' -> 'b';
            case '\f' -> 'f';
            case '\n' -> 'n';
            case '\r' -> 'r';
            case '\t' -> 't';
            default -> 'u';
        };
    }

    private static int writeEscape(byte b, byte[] target, int offset) {
        int out = offset;
        char letter = letter(b);
        target[out++] = '\\';
        target[out++] = (byte) letter;
        if (letter == 'u') {
            target[out++] = '0';
            target[out++] = '0';
            target[out++] = (byte) HEX_DIGITS.charAt(b >> 4);
            target[out++] = (byte) HEX_DIGITS.charAt(b & 0xF);
        }
        return out;
    }

    private JsonEscapes() {}
}
