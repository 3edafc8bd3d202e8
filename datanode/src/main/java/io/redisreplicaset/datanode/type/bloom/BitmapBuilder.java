package io.redisreplicaset.datanode.type.bloom;

import io.redisreplicaset.datanode.memory.Memory;
import java.util.Arrays;

/// Allocates a [Bitmap] segment by segment, so a forged size takes no more memory than the bytes that follow it. Each
/// method may throw `MemoryRefusedException`, after which the caller calls [#discard].
final class BitmapBuilder {
    private final Memory memory;
    private final long bytes;
    private int[] segments = new int[1];
    private int count;
    private long filledBytes;

    BitmapBuilder(Memory memory, long bytes) {
        this.memory = memory;
        this.bytes = bytes;
    }

    boolean isComplete() {
        return filledBytes == bytes;
    }

    /// Appends a whole segment of zeros.
    void appendZeros() {
        int length = Bitmap.restOfSegment(filledBytes, bytes);
        memory.fill(open(length), length, (byte) 0);
    }

    /// Appends the next whole segment of a bitmap of the same size.
    void appendFrom(Bitmap original) {
        int length = Bitmap.restOfSegment(filledBytes, bytes);
        long from = original.at(filledBytes);
        memory.copy(from, open(length), length);
    }

    void append(byte[] source, int offset, int length) {
        for (int done = 0; done < length; ) {
            int piece = Math.min(length - done, Bitmap.restOfSegment(filledBytes, bytes));
            memory.copyIn(source, offset + done, open(piece), piece);
            done += piece;
        }
    }

    /// Returns the position for the next `length` bytes, which must be within one segment.
    private long open(int length) {
        long offset = filledBytes % Bitmap.SEGMENT_BYTES;
        if (offset == 0) {
            addSegment(Bitmap.restOfSegment(filledBytes, bytes));
        }
        long at = memory.at(segments[count - 1]) + offset;
        if (offset > 0) {
            memory.willWrite(at, length); // an earlier event-loop iteration may have allocated it
        }
        filledBytes += length;
        return at;
    }

    private void addSegment(int length) {
        if (count == segments.length) {
            segments = Arrays.copyOf(segments, 2 * count);
        }
        memory.reserveForElement(length);
        int segment = memory.allocate(length);
        segments[count++] = segment;
    }

    /// Returns the reference of the complete bitmap, which the caller then owns.
    int finish() {
        int reference = count == 1 ? segments[0] : writeDirectory();
        count = 0;
        return reference;
    }

    private int writeDirectory() {
        long length = (long) count * Integer.BYTES;
        memory.reserveForElement(length);
        int directory = memory.allocateString(length);
        for (int i = 0; i < count; i++) {
            memory.putInt(memory.at(directory) + (long) i * Integer.BYTES, segments[i]);
        }
        return directory;
    }

    /// Frees the segments, unless the bitmap is finished.
    void discard() {
        while (count > 0) {
            memory.free(segments[--count]);
        }
    }
}
