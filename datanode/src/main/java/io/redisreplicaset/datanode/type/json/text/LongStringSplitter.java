package io.redisreplicaset.datanode.type.json.text;

import java.util.Arrays;

/// Takes long strings out of JSON text before Jackson sees them, because it keeps each token on the heap, as UTF-16.
///
/// A string that does not end in the slice where it starts is held back. Its leading parts are decoded on their own,
/// and only its last part stays in the text.
final class LongStringSplitter {
    /// The most bytes in a call of [#feed], and the least in a part.
    static final int SLICE_BYTES = 16 * 1024;

    /// The longest number or misspelled word.
    static final int MAX_WORD_BYTES = 64 * 1024;

    private static final int UNICODE_ESCAPE_BYTES = 6;

    interface Target {
        /// Receives the text, without the leading parts of long strings.
        void text(byte[] bytes, int from, int to);

        /// Receives a leading part of a string, without quotes. It splits no character and no escape sequence.
        void stringPart(byte[] bytes, int length);
    }

    private final Target target;
    private byte[] held = {};
    private int heldLength;
    private boolean isInString;
    private boolean isEscaped;
    private int wordBytes;

    LongStringSplitter(Target target) {
        this.target = target;
    }

    void feed(byte[] bytes, int from, int to) {
        int start = from;
        if (isInString) {
            start = skipString(bytes, from, to);
            hold(bytes, from, start);
            if (isInString) {
                return;
            }
            flush();
        }
        int stringStart = start;
        for (int at = start; at < to; ) {
            byte b = bytes[at++];
            if (b == '"') {
                stringStart = at;
                at = skipString(bytes, at, to);
            }
            wordBytes = isDelimiter(b) ? 0 : wordBytes + 1;
            if (wordBytes > MAX_WORD_BYTES) {
                throw new InvalidJsonException("a number may have at most " + MAX_WORD_BYTES + " digits");
            }
        }
        target.text(bytes, start, isInString ? stringStart : to);
        if (isInString) {
            hold(bytes, stringStart, to);
        }
    }

    private static boolean isDelimiter(byte b) {
        return b <= ',' || b == ':' || b == '[' || b == ']' || b == '{' || b == '}';
    }

    /// Returns the offset after the closing quote, or `to` if the string goes on.
    private int skipString(byte[] bytes, int from, int to) {
        for (int at = from; at < to; at++) {
            if (isEscaped) {
                isEscaped = false;
            } else if (bytes[at] == '\\') {
                isEscaped = true;
            } else if (bytes[at] == '"') {
                isInString = false;
                return at + 1;
            }
        }
        isInString = true;
        return to;
    }

    private void hold(byte[] bytes, int from, int to) {
        if (heldLength >= SLICE_BYTES) {
            int cut = lastBoundary();
            target.stringPart(held, cut);
            heldLength -= cut;
            System.arraycopy(held, cut, held, 0, heldLength);
        }
        if (held.length < heldLength + to - from) {
            held = Arrays.copyOf(held, Math.max(2 * held.length, heldLength + to - from));
        }
        System.arraycopy(bytes, from, held, heldLength, to - from);
        heldLength += to - from;
    }

    /// Finds the start of a character near the end of the held bytes. An escaped surrogate pair is one character.
    private int lastBoundary() {
        int at = 0;
        while (at < heldLength - 3 * UNICODE_ESCAPE_BYTES) {
            if (held[at] != '\\') {
                at++;
            } else if (held[at + 1] != 'u') {
                at += 2;
            } else {
                boolean isSurrogate = Character.digit(held[at + 2], 16) == 0xD && Character.digit(held[at + 3], 16) > 7;
                at += (isSurrogate ? 2 : 1) * UNICODE_ESCAPE_BYTES;
            }
        }
        while ((held[at] & 0xC0) == 0x80) {
            at++;
        }
        return at;
    }

    /// Passes on the bytes that are held back.
    void flush() {
        target.text(held, 0, heldLength);
        heldLength = 0;
    }
}
