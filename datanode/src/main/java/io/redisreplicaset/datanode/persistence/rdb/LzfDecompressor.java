package io.redisreplicaset.datanode.persistence.rdb;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// Decompresses [Lzf] data in chunks, so that a long string need not be held in memory. Keeps the last 8 KiB of output,
/// the maximum back-reference distance.
final class LzfDecompressor {
    /// The maximum expansion ratio: a 3-byte back-reference yields 264 bytes.
    static final int MAX_GROWTH = 88;

    /// The longest LZF instruction: a control byte and 32 literal bytes. An incomplete instruction stays unread
    /// until the rest arrives.
    static final int MAX_INSTRUCTION_BYTES = 33;

    /// The size of one chunk of decompressed output. A string up to this size is returned whole, provided that all
    /// its compressed bytes have arrived.
    static final int PART_BYTES = 64 * 1024;

    private static final int HISTORY_BYTES = 1 << 13;
    private static final int MAX_COPY_BYTES = 264;
    private static final int MAX_LITERAL_BYTES = 32;
    private static final VarHandle LONG = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final byte[] bytes = new byte[HISTORY_BYTES + PART_BYTES + MAX_COPY_BYTES + Long.BYTES];
    private int start;
    private int end;

    /// Resets the decompressor for a new string.
    void begin() {
        start = 0;
        end = 0;
    }

    /// The buffer that holds the last decompressed chunk, beginning at [#start].
    byte[] bytes() {
        return bytes;
    }

    int start() {
        return start;
    }

    int length() {
        return end - start;
    }

    /// Decodes complete LZF instructions until the input ends or the chunk is full.
    ///
    /// @return the source position at which to resume, or -1 if the data is corrupt
    int decompress(byte[] source, int from, int to) {
        slideWindow();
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

    /// Slides the window: keeps the bytes that back-references can reach, and starts the next chunk after them.
    private void slideWindow() {
        int kept = Math.min(end, HISTORY_BYTES);
        System.arraycopy(bytes, end - kept, bytes, 0, kept);
        start = kept;
        end = kept;
    }

    /// Copies an LZF back-reference, which may overlap its own output. An 8-byte write may overshoot; the next
    /// instruction overwrites the excess.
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
