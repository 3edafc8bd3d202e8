package io.redisreplicaset.datanode.persistence.aof;

import org.jspecify.annotations.Nullable;

/// Decides whether the unreadable bytes after an AOF's last valid commit record ([AofCommitRecord]) are a torn write
/// from a power loss, or corruption.
///
/// ```
///   … commit | header  SET a … 0000000000000000 … INCR b  commit |
///            ^ valid to here   ^ a sector that never reached the disk
/// ```
/// Before an fsync, sectors reach the disk in any order, and a missing one reads as zeros. So the tail is torn if its
/// first write lacks a sector and nothing after that write shows that it was fsynced.
public final class TornTailDetector {
    private static final int SECTOR_BYTES = 512;
    private static final long NONE = -1;

    private final long validOffset;
    private final boolean syncsEachWrite;
    private long offset;

    /// The bytes since the last `#`, while they could still be a write header.
    private final StringBuilder line = new StringBuilder();

    private boolean isAtLineStart = true;
    private boolean isSectorBlank = true;
    private boolean wasSynced;

    // The header of the first write after the last valid commit record.
    private @Nullable WriteHeader header;
    private long endOffset = NONE;
    private long zeros;
    private boolean hasBlankSector;

    /// @param validOffset the file offset just after the AOF's last valid checksum line, where the input starts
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
        // Zeros or a command appear before the `#RRS-WRITE` header that gives the write's length, so the header was
        // lost. Assume that the write ends with this sector.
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

    /// Whether the tail is torn by a power loss and may be truncated. Call it after feeding the whole tail.
    public boolean isTorn() {
        if (header == null) {
            return hasBlankSector && !wasSynced;
        }
        if (wasSynced || (syncsEachWrite && offset > endOffset)) {
            return false;
        }
        // The write is torn if it is short, or has a zeroed sector and at least two more zero bytes than its header
        // declares. A value may itself contain zeroed sectors, and one extra zero may be a flipped bit.
        return offset < endOffset || (hasBlankSector && zeros > header.zeros() + 1);
    }
}
