package io.redisreplicaset.datanode.type.bloom;

import io.redisreplicaset.datanode.value.extended.CommandSource;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The BF.LOADCHUNK commands that rebuild a filter: its header, then each segment that has a bit set.
final class FilterChunks implements CommandSource {
    /// The iterator of the header. That of another chunk is 1 more than the offset of its end.
    static final long HEADER_ITERATOR = 1;

    /// Empty segments are skipped, but only this many at a time, so that each call is short.
    private static final int MAX_SKIPPED_SEGMENTS = 32;

    private static final byte[] LOAD_CHUNK = "BF.LOADCHUNK".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] ZEROS = new byte[Bitmap.SEGMENT_BYTES];

    private final FilterReader filter;
    private final byte[] key;
    private boolean hasBegun;
    private long offset;

    FilterChunks(FilterReader filter, byte[] key) {
        this.filter = filter;
        this.key = key;
    }

    /// The command that creates a filter with empty bitmaps, whatever the directives of the server that runs it.
    static byte[][] creation(byte[] key, FilterHeader header) {
        return loadChunk(key, HEADER_ITERATOR, header.toBytes());
    }

    private static byte[][] loadChunk(byte[] key, long iterator, byte[] data) {
        return new byte[][] {LOAD_CHUNK, key, Long.toString(iterator).getBytes(StandardCharsets.US_ASCII), data};
    }

    @Override
    public byte @Nullable [][] next() {
        if (!hasBegun) {
            hasBegun = true;
            return creation(key, filter.header());
        }
        for (int skipped = 0; ; skipped++) {
            FilterReader.Place place = filter.locate(offset);
            if (place == null) {
                return null;
            }
            byte[] piece = place.bitmap().copyOfPiece(place.offset(), PIECE_BYTES);
            offset += piece.length;
            if (skipped == MAX_SKIPPED_SEGMENTS || !Arrays.equals(piece, 0, piece.length, ZEROS, 0, piece.length)) {
                return loadChunk(key, HEADER_ITERATOR + offset, piece);
            }
        }
    }
}
