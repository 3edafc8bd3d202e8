package io.redisreplicaset.datanode.persistence.aof;

import org.jspecify.annotations.Nullable;

/// Judges the bytes behind the last good [Seal] of a file that can't be loaded: a power cut, or damage?
///
/// ```
///   … seal | header  SET a … 0000000000000000 … INCR b  seal |
///          ^ sound           ^ a sector that never reached the disk
/// ```
/// Before an fsync the disk takes sectors in any order, and a missing one reads as zeros. So it was a power cut where
/// the first write lacks a sector, and nothing behind that write shows that it was ever fsynced.
public final class UnsoundEnd {
    private static final int SECTOR_BYTES = 512;
    private static final long NONE = -1;

    private final long soundOffset;
    private final boolean syncsEachWrite;
    private long offset;

    /// The bytes since the last `#`, as long as they may become a header.
    private final StringBuilder line = new StringBuilder();

    private boolean isAtLineStart = true;
    private boolean isSectorBlank = true;
    private boolean wasSynced;

    // Of the first write.
    private @Nullable WriteHeader header;
    private long endOffset = NONE;
    private long zeros;
    private boolean hasBlankSector;

    /// @param soundOffset the end of `seal`, and the first byte that will be fed
    UnsoundEnd(Seal seal, long soundOffset) {
        this.soundOffset = soundOffset;
        this.syncsEachWrite = seal.vouches();
        this.offset = soundOffset;
    }

    public void feed(byte[] block) {
        for (int i = 0; i < block.length && !wasSynced; i++) {
            offset++;
            noteZeros(block[i]);
            noteHeader(block[i]);
        }
    }

    private void noteZeros(byte next) {
        // Only annotations stand before a header. Without one, nothing is known of the write beyond this sector.
        if (endOffset == NONE && (next == 0 || (isAtLineStart && next != '#'))) {
            endOffset = Math.ceilDiv(offset, SECTOR_BYTES) * SECTOR_BYTES;
        }
        isAtLineStart = next == '\n';
        isSectorBlank &= next == 0;
        if (next == 0 && offset <= endOffset) {
            zeros++;
        }
        if (offset % SECTOR_BYTES == 0) {
            hasBlankSector |= isSectorBlank && offset - SECTOR_BYTES < endOffset;
            isSectorBlank = true;
        }
    }

    private void noteHeader(byte next) {
        if (next == '#' || line.length() > WriteHeader.MAX_LINE_BYTES) {
            line.setLength(0);
        }
        if (next == '#' || !line.isEmpty()) {
            line.append((char) next);
        }
        if (next != '\n' || line.isEmpty()) {
            return;
        }
        WriteHeader found = WriteHeader.parse(line.toString(), offset - line.length());
        line.setLength(0);
        if (found == null) {
            return;
        }
        wasSynced = found.syncedOffset() > soundOffset;
        if (endOffset == NONE) {
            header = found;
            endOffset = offset + found.bytes();
        }
    }

    /// Whether the end may be cut off, once all of it was fed.
    public boolean isOfPowerCut() {
        if (header == null) {
            return hasBlankSector && !wasSynced;
        }
        if (wasSynced || (syncsEachWrite && offset > endOffset)) {
            return false;
        }
        // A value may have blank sectors of its own, and one more zero may be a flipped bit.
        return offset < endOffset || (hasBlankSector && zeros > header.zeros() + 1);
    }
}
