package io.redisreplicaset.datanode.persistence.rdb;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/// LZF compression of RDB strings.
///
/// A compressed string is a sequence of literals and back-references, distinguished by the first byte's top three bits:
/// ```
///   000nnnnn                      n + 1 literal bytes follow
///   lllooooo [llllllll] oooooooo  copy l + 2 bytes from o + 1 bytes back; l = 7 takes one more byte, which is added
/// ```
/// A back-reference may overlap its own output, which encodes a run. [LzfDecompressor] is the decompressor.
///
/// Not thread-safe: the hash table is reused for every string.
///
/// @see <a href="http://oldhome.schmorp.de/marc/liblzf.html">LibLZF</a>
final class Lzf {
    /// A string is stored uncompressed unless compression saves at least this many bytes.
    private static final int MIN_SAVED_BYTES = 4;

    private static final int HASH_BITS = 13;
    private static final int WINDOW_BYTES = 1 << 13;
    private static final int MAX_COPY_BYTES = 264;
    private static final int MAX_LITERAL_BYTES = 32;

    /// The shortest repeated sequence that is compressed. LZF allows 3 bytes, but such short matches often save no
    /// space. They are also so frequent in IDs and tokens that they would take up most of a full sync's time.
    private static final int MIN_COPY_BYTES = Integer.BYTES;

    /// Speeds up incompressible data: after every 64 bytes without a match, the search skips one more byte per step.
    private static final int SKIP_SHIFT = 6;

    /// A match is [resumed][#resumeMatch] only if it is this long, and while its last two parts together are.
    private static final int MIN_RESUME_BYTES = 16;

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /// A hash table of where each 4-byte sequence was last seen. Positions keep counting up from one string to the
    /// next, so old entries are recognizable and the table need not be cleared.
    private final int[] seenAt = new int[1 << HASH_BITS];

    /// Where the current string starts, counting all strings compressed so far as one input. Entries of `seenAt`
    /// below this are from earlier strings and are ignored.
    private int base = 1;

    private int nextBase = 1;
    private byte[] target = new byte[512];
    private int length;

    /// How far back the earlier occurrence of the last match is.
    private int matchDistance;

    /// Returns the output of the last compression. Only the first [#length] bytes are valid.
    byte[] compressed() {
        return target;
    }

    int length() {
        return length;
    }

    /// Compresses a string.
    ///
    /// @return whether compression saved space; if so, [#compressed] holds the result
    boolean compress(byte[] source, int offset, int count) {
        if (count <= MIN_SAVED_BYTES) {
            return false;
        }
        beginString(count);
        int end = offset + count;
        int encodedTo = offset;
        int at;
        while ((at = findMatch(source, offset, encodedTo, end)) < end) {
            literal(source, encodedTo, at);
            int copied = matchLength(source, at - matchDistance, at, end);
            copy(matchDistance, copied);
            encodedTo = at + copied;
            if (copied >= MIN_RESUME_BYTES && copied < MAX_COPY_BYTES) {
                encodedTo = resumeMatch(source, encodedTo, matchDistance, end);
            }
        }
        if (length + end - encodedTo > count - MIN_SAVED_BYTES) {
            return false;
        }
        literal(source, encodedTo, end);
        return length <= count - MIN_SAVED_BYTES;
    }

    /// Finds the next four bytes that occur earlier in the string `[start, end)`, and sets [#matchDistance].
    ///
    /// @return their position, or `end` if there are none
    private int findMatch(byte[] source, int start, int from, int end) {
        int[] seen = seenAt;
        int shift = base - start;
        for (int at = from; at <= end - MIN_COPY_BYTES; at += 1 + ((at - from) >>> SKIP_SHIFT)) {
            int four = (int) INT.get(source, at);
            int slot = (four * 0x9E3779B1) >>> (Integer.SIZE - HASH_BITS);
            int candidate = seen[slot] - shift;
            seen[slot] = at + shift;
            if (candidate >= start && at - candidate <= WINDOW_BYTES && (int) INT.get(source, candidate) == four) {
                matchDistance = at - candidate;
                return at;
            }
        }
        return end;
    }

    private void beginString(int count) {
        if (nextBase > Integer.MAX_VALUE - count) {
            Arrays.fill(seenAt, 0);
            nextBase = 1;
        }
        base = nextBase;
        nextBase = base + count;
        length = 0;
        // The worst case is all literals. A back-reference is written as an int, so it needs padding.
        int capacity = count + count / MAX_LITERAL_BYTES + 1 + Integer.BYTES;
        if (target.length < capacity) {
            target = new byte[Math.max(capacity, target.length * 2)];
        }
    }

    /// Continues a match across single bytes that differ, without searching. Records of equal size, such as the
    /// entries of a listpack, often differ from an earlier one only in counters and timestamps.
    ///
    /// @return the position of the first byte that is not encoded yet
    private int resumeMatch(byte[] source, int from, int distance, int end) {
        int at = from;
        int previous = MIN_RESUME_BYTES;
        while (at < end - MIN_COPY_BYTES && (int) INT.get(source, at + 1) == (int) INT.get(source, at + 1 - distance)) {
            int copied = matchLength(source, at + 1 - distance, at + 1, end);
            if (previous + copied < MIN_RESUME_BYTES || copied == MAX_COPY_BYTES) {
                break; // a search probably gives a shorter encoding
            }
            target[length++] = 0; // a literal of one byte
            target[length++] = source[at];
            copy(distance, copied);
            at += 1 + copied;
            previous = copied;
        }
        return at;
    }

    private static int matchLength(byte[] source, int candidate, int at, int end) {
        int max = Math.min(MAX_COPY_BYTES, end - at);
        int matched = MIN_COPY_BYTES;
        for (; matched + Long.BYTES <= max; matched += Long.BYTES) {
            long difference = (long) LONG.get(source, candidate + matched) ^ (long) LONG.get(source, at + matched);
            if (difference != 0) {
                return matched + Long.numberOfTrailingZeros(difference) / Byte.SIZE;
            }
        }
        while (matched < max && source[candidate + matched] == source[at + matched]) {
            matched++;
        }
        return matched;
    }

    private void literal(byte[] source, int from, int to) {
        for (int at = from; at < to; ) {
            int run = Math.min(MAX_LITERAL_BYTES, to - at);
            target[length++] = (byte) (run - 1);
            System.arraycopy(source, at, target, length, run);
            length += run;
            at += run;
        }
    }

    private void copy(int distance, int count) {
        int high = (distance - 1) >>> 8;
        int low = (distance - 1) & 0xff;
        int coded = count - 2;
        if (coded < 7) {
            INT.set(target, length, (coded << 5) | high | (low << 8));
            length += 2;
        } else {
            INT.set(target, length, (7 << 5) | high | ((coded - 7) << 8) | (low << 16));
            length += 3;
        }
    }
}
