package io.redisreplicaset.datanode.persistence.rdb;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// Unpacks a string that [Lzf] describes in parts, so that nobody has to hold all of a long one: what is packed
/// refers to the last 8 KiB at most, and those are kept.
final class LzfUnpacking {
    /// No piece makes more of its bytes than this: three bytes that copy 264.
    static final int MAX_GROWTH = 88;

    /// Bytes that a piece has at most. So many may be left over until more have come.
    static final int MAX_PIECE_BYTES = 33;

    /// Strings up to this length come in one part, if all that is packed is there.
    static final int PART_BYTES = 64 * 1024;

    private static final int HISTORY_BYTES = 1 << 13;
    private static final int MAX_COPY_BYTES = 264;
    private static final int MAX_LITERAL_BYTES = 32;
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final byte[] bytes = new byte[HISTORY_BYTES + PART_BYTES + MAX_COPY_BYTES + Long.BYTES];
    private int start;
    private int end;

    /// Another string follows.
    void begin() {
        start = 0;
        end = 0;
    }

    /// The last part stands here, from [#start] on.
    byte[] bytes() {
        return bytes;
    }

    int start() {
        return start;
    }

    int length() {
        return end - start;
    }

    /// Unpacks as many whole pieces as there are, until the part is full.
    ///
    /// @return where to go on in the source; -1 where these are no packed bytes
    int unpack(byte[] source, int from, int to) {
        forget();
        int at = from;
        while (at < to && end - start < PART_BYTES) {
            int control = source[at] & 0xff;
            if (control < MAX_LITERAL_BYTES) {
                int run = control + 1;
                if (run > to - at - 1) {
                    return at;
                }
                System.arraycopy(source, at + 1, bytes, end, run);
                at += 1 + run;
                end += run;
                continue;
            }
            boolean isLong = control >>> 5 == 7;
            int size = isLong ? 3 : 2;
            if (size > to - at) {
                return at;
            }
            int count = 2 + (control >>> 5) + (isLong ? source[at + 1] & 0xff : 0);
            int distance = 1 + (((control & 0x1f) << 8) | (source[at + size - 1] & 0xff));
            if (distance > end) {
                return -1;
            }
            copy(end - distance, count);
            at += size;
        }
        return at;
    }

    /// Keeps what the next pieces may refer to, and begins the next part after it.
    private void forget() {
        int kept = Math.min(end, HISTORY_BYTES);
        System.arraycopy(bytes, end - kept, bytes, 0, kept);
        start = kept;
        end = kept;
    }

    /// Source and target may overlap. What a whole word writes beyond the end is overwritten by the next piece.
    private void copy(int from, int count) {
        if (end - from >= Long.BYTES) {
            for (int i = 0; i < count; i += Long.BYTES) {
                LONG.set(bytes, end + i, (long) LONG.get(bytes, from + i));
            }
        } else {
            for (int i = 0; i < count; i++) {
                bytes[end + i] = bytes[from + i];
            }
        }
        end += count;
    }
}
