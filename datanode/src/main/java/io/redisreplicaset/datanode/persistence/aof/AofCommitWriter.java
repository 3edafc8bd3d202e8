package io.redisreplicaset.datanode.persistence.aof;

import io.redisreplicaset.datanode.text.Ascii;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Frames each batch of AOF commands with two annotation lines: its length before it, and a checksum and the
/// replication offset ([AofCommitRecord]) after it.
public final class AofCommitWriter {
    private static final int MARKER_CHARS_PER_LINE = 200;

    /// The length of the checksum: 8 hex digits and CRLF.
    private static final int SUM_BYTES = 10;

    private AofCommitWriter() {}

    /// Adds the length and commit record lines around a batch of AOF commands.
    ///
    /// @param before the commit record at the end of the file; null if there is none or it is unknown
    /// @param commitRecord the commit record to write; null for none
    /// @param offset the length of the file
    /// @param syncedOffset how much of the file is fsynced
    /// @return the buffers to append
    public static List<ByteBuffer> wrapCommands(
            @Nullable AofCommitRecord before,
            List<ByteBuffer> commands,
            @Nullable AofCommitRecord commitRecord,
            long offset,
            long syncedOffset) {
        if (commitRecord == null || (commands.isEmpty() && commitRecord.equals(before))) {
            return commands;
        }
        List<ByteBuffer> all = new ArrayList<>(commands.size() + 4);
        if (before == null
                || !before.replicationId().equals(commitRecord.replicationId())
                || !before.marker().equals(commitRecord.marker())) {
            all.add(ByteBuffer.wrap(opening(commitRecord)));
        }
        byte[] recordPrefix = Ascii.bytes(AofCommitRecord.AT + commitRecord.offset() + " " + commitRecord.database()
                + (commitRecord.holdsAllAcks() ? " 1 " : " 0 "));
        long headerOffset = offset + (all.isEmpty() ? 0 : all.getFirst().limit());
        all.add(ByteBuffer.wrap(
                header(commands, recordPrefix.length + SUM_BYTES, syncedOffset).lineAt(headerOffset)));
        all.addAll(commands);
        all.add(ByteBuffer.wrap(recordPrefix));
        CRC32C sum = new CRC32C();
        all.forEach(piece -> sum.update(piece.duplicate()));
        all.add(ByteBuffer.wrap(Ascii.bytes(HexFormat.of().toHexDigits((int) sum.getValue()) + "\r\n")));
        return all;
    }

    private static WriteHeader header(List<ByteBuffer> commands, int commitRecordBytes, long syncedOffset) {
        long bytes = commitRecordBytes;
        long zeros = 0;
        for (ByteBuffer piece : commands) {
            bytes += piece.limit();
            zeros += zerosIn(piece);
        }
        return new WriteHeader(bytes, zeros, syncedOffset);
    }

    private static int zerosIn(ByteBuffer piece) {
        int zeros = 0;
        for (int i = 0; i < piece.limit(); i++) {
            // Count zeros without a branch, because this runs for every byte of the AOF.
            zeros += ((piece.get(i) & 0xff) - 1) >>> 31;
        }
        return zeros;
    }

    private static byte[] opening(AofCommitRecord commitRecord) {
        StringBuilder text = new StringBuilder(AofCommitRecord.HISTORY + commitRecord.replicationId() + "\r\n");
        String marker = commitRecord.marker();
        for (int at = 0; at < marker.length(); at += MARKER_CHARS_PER_LINE) {
            text.append(AofCommitRecord.EPOCH)
                    .append(marker, at, Math.min(marker.length(), at + MARKER_CHARS_PER_LINE))
                    .append("\r\n");
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }
}
