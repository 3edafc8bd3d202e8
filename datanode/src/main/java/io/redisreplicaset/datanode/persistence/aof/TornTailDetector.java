package io.redisreplicaset.datanode.persistence.aof;

import org.jspecify.annotations.Nullable;

/// Decides whether damage at the end of an AOF is a torn write from a power loss, or real corruption. It examines the
/// bytes after the last valid checksum line ([AofCommitRecord], "commit" below).
///
/// ```
///   … commit | header  SET a … 0000000000000000 … INCR b  commit |
///            ^ valid to here   ^ a sector that never reached the disk
/// ```
/// Before an fsync, sectors reach the disk in any order, and a missing one reads as zeros. So a missing sector in the
/// first damaged write means a torn write, unless later data shows that this write was fsynced.
public final class TornTailDetector {
    private static final int SECTOR_BYTES = 512;
    private static final long NONE = -1;

    private final long validOffset;
    private final boolean syncsEachWrite;
    private long offset;

    /// Collects the current line if it starts with `#`, to check whether it is a `#RRS-WRITE` annotation.
    private final StringBuilder line = new StringBuilder();

    private boolean isAtLineStart = true;
    private boolean isSectorBlank = true;
    private boolean wasSynced;

    // The `#RRS-WRITE` annotation that gives the length of the first damaged batch of commands; null if none was found.
    private @Nullable WriteHeader header;
    private long endOffset = NONE;
    private long zeros;
    private boolean hasBlankSector;

    /// @param validOffset the length of the AOF's verified part; the caller feeds the bytes that follow it
    TornTailDetector(AofCommitRecord commitRecord, long validOffset) {
        this.validOffset = validOffset;
        this.syncsEachWrite = commitRecord.holdsAllAcks();
        this.offset = validOffset;
    }

    public void feed(byte[] block) {
        for (int i = 0; i < block.length && !wasSynced; i++) {
            offset++;
            noteZeros(block[i]);
            noteHeader(block[i]);
        }
    }

    private void noteZeros(byte next) {
        // Each batch of commands starts with a `#RRS-WRITE` line that gives its length. That line is missing here, so
        // assume that the batch ends with the current disk sector.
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
        wasSynced = found.syncedOffset() > validOffset;
        if (endOffset == NONE) {
            header = found;
            endOffset = offset + found.bytes();
        }
    }

    /// Whether a power loss explains the damaged end of the AOF, so that it is safe to truncate. Call it after
    /// feeding all remaining bytes.
    public boolean isTorn() {
        if (header == null) {
            return hasBlankSector && !wasSynced;
        }
        if (wasSynced || (syncsEachWrite && offset > endOffset)) {
            return false;
        }
        // The write was interrupted if the file ends early or a sector is all zeros. Real values can contain zeros too,
        // so compare with the zero count stored in the header. Require at least two extra zeros, since one could be a
        // flipped bit.
        return offset < endOffset || (hasBlankSector && zeros > header.zeros() + 1);
    }
}
