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
    private static final int SKIP_TRIGGER_BYTES = 64;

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
        int capacity = count - MIN_SAVED_BYTES;
        if (capacity <= 0) {
            return false;
        }
        beginString(count, capacity);
        int end = offset + count;
        int at = offset;
        int literalFrom = offset;
        while (at + MIN_COPY_BYTES <= end) {
            int four = (int) INT.get(source, at);
            int slot = (four * 0x9E3779B1) >>> (Integer.SIZE - HASH_BITS);
            int candidate = seenAt[slot] - base + offset;
            seenAt[slot] = at - offset + base;
            boolean isMatch =
                    candidate >= offset && at - candidate <= WINDOW_BYTES && (int) INT.get(source, candidate) == four;
            if (!isMatch) {
                at += 1 + (at - literalFrom) / SKIP_TRIGGER_BYTES;
                continue;
            }
            int copied = matchLength(source, candidate, at, end);
            if (!literal(source, literalFrom, at, capacity) || !copy(at - candidate, copied, capacity)) {
                return false;
            }
            at += copied;
            literalFrom = at;
        }
        return literal(source, literalFrom, end, capacity);
    }

    private void beginString(int count, int capacity) {
        if (nextBase > Integer.MAX_VALUE - count) {
            Arrays.fill(seenAt, 0);
            nextBase = 1;
        }
        base = nextBase;
        nextBase = base + count;
        length = 0;
        if (target.length < capacity) {
            target = new byte[Math.max(capacity, target.length * 2)];
        }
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

    private boolean literal(byte[] source, int from, int to, int capacity) {
        for (int at = from; at < to; at += MAX_LITERAL_BYTES) {
            int run = Math.min(MAX_LITERAL_BYTES, to - at);
            if (length + 1 + run > capacity) {
                return false;
            }
            target[length++] = (byte) (run - 1);
            System.arraycopy(source, at, target, length, run);
            length += run;
        }
        return true;
    }

    private boolean copy(int distance, int count, int capacity) {
        int back = distance - 1;
        int coded = count - 2;
        if (length + 3 > capacity) {
            return false;
        }
        if (coded < 7) {
            target[length++] = (byte) ((coded << 5) | (back >>> 8));
        } else {
            target[length++] = (byte) ((7 << 5) | (back >>> 8));
            target[length++] = (byte) (coded - 7);
        }
        target[length++] = (byte) back;
        return true;
    }
}
