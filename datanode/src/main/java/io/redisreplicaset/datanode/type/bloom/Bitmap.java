package io.redisreplicaset.datanode.type.bloom;

import io.redisreplicaset.datanode.memory.DataReader;

/// A view of the bits of one sub-filter. They are split into segments, so that a large bitmap needs no contiguous
/// memory and can be moved and freed in steps.
///
/// @param reference the only segment, or a directory with the reference of each segment
record Bitmap(DataReader data, int reference, long bytes) {
    /// The allocator's largest size class.
    static final int SEGMENT_BYTES = 32 * 1024;

    static int segmentsFor(long bytes) {
        return (int) Math.ceilDiv(bytes, SEGMENT_BYTES);
    }

    /// The number of bytes from `offset` to the end of its segment, in a bitmap of `bytes`.
    static int restOfSegment(long offset, long bytes) {
        return (int) Math.min(SEGMENT_BYTES - offset % SEGMENT_BYTES, bytes - offset);
    }

    boolean hasDirectory() {
        return bytes > SEGMENT_BYTES;
    }

    /// The position of the directory's entry for a segment.
    long entryAt(int segment) {
        return data.at(reference) + (long) segment * Integer.BYTES;
    }

    /// The position of a byte. The bytes after it are contiguous for [#restOfSegment(long)].
    long at(long offset) {
        int segment = hasDirectory() ? data.getInt(entryAt((int) (offset / SEGMENT_BYTES))) : reference;
        return data.at(segment) + offset % SEGMENT_BYTES;
    }

    int restOfSegment(long offset) {
        return restOfSegment(offset, bytes);
    }

    boolean contains(ItemHash item, int hashes) {
        for (int i = 0; i < hashes; i++) {
            long bit = item.bit(i, bytes * Byte.SIZE);
            if ((data.getByte(at(bit / Byte.SIZE)) & maskOf(bit)) == 0) {
                return false;
            }
        }
        return true;
    }

    static int maskOf(long bit) {
        return 1 << (int) (bit % Byte.SIZE);
    }

    /// Copies up to `maxBytes` from `offset` on, but not beyond that segment.
    byte[] copyOfPiece(long offset, int maxBytes) {
        byte[] piece = new byte[Math.min(maxBytes, restOfSegment(offset))];
        data.copyOut(at(offset), piece, 0, piece.length);
        return piece;
    }
}
