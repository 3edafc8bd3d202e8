package io.redisreplicaset.datanode.type.json.text;

import io.redisreplicaset.datanode.memory.LittleEndian;

/// Checks bytes against the Unicode standard's table of well-formed UTF-8, which excludes overlong forms and
/// surrogates. A character may be split between calls.
final class Utf8Validator {
    private static final long HIGH_BITS = 0x8080808080808080L;
    private static final int MIN_CONTINUATION = 0x80;
    private static final int MAX_CONTINUATION = 0xBF;

    private int missingBytes;
    private int minNext;
    private int maxNext;

    void check(byte[] bytes, int offset, int length) {
        int end = offset + length;
        for (int at = offset; at < end; ) {
            if (missingBytes == 0 && end - at >= Long.BYTES && (LittleEndian.getLong(bytes, at) & HIGH_BITS) == 0) {
                at += Long.BYTES;
            } else {
                check(bytes[at++] & 0xFF);
            }
        }
    }

    private void check(int b) {
        if (missingBytes > 0) {
            require(b >= minNext && b <= maxNext);
            missingBytes--;
            minNext = MIN_CONTINUATION;
            maxNext = MAX_CONTINUATION;
        } else if (b >= MIN_CONTINUATION) {
            require(b >= 0xC2 && b <= 0xF4);
            missingBytes = b < 0xE0 ? 1 : b < 0xF0 ? 2 : 3;
            minNext = b == 0xE0 ? 0xA0 : b == 0xF0 ? 0x90 : MIN_CONTINUATION;
            maxNext = b == 0xED ? 0x9F : b == 0xF4 ? 0x8F : MAX_CONTINUATION;
        }
    }

    /// Checks that the last character is complete.
    void finish() {
        require(missingBytes == 0);
    }

    private static void require(boolean isValid) {
        if (!isValid) {
            throw new InvalidJsonException("invalid utf-8 sequence");
        }
    }
}
