package io.redisreplicaset.datanode.persistence.aof;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Parses and verifies the commit records ([AofCommitRecord]) of one AOF file. It must be given all of the file's bytes
/// in order.
final class AofCommitReader {
    private static final Pattern HISTORY = Pattern.compile(AofCommitRecord.HISTORY + "([0-9a-f]{40})\r\n");
    private static final Pattern AT =
            Pattern.compile(AofCommitRecord.AT + "(\\d{1,18}) (\\d{1,9}) ([01]) ([0-9a-f]{8})\r\n");

    /// Matches a commit record whose prefix is corrupt.
    private static final Pattern LIKE_AT = Pattern.compile("#.{7}\\d+ \\d+ [01] [0-9a-f]{8}\r\n", Pattern.DOTALL);

    /// A sanity limit, far above the length of any real epoch marker.
    private static final int MAX_MARKER_CHARS = 64 * 1024;

    private final CRC32C sum = new CRC32C();
    private String replicationId = "";
    private String marker = "";

    // The header line of the current write. Parsed only if the file ends inside that write.
    private String headerLine = "";
    private long headerOffset;
    private boolean lastWriteHadHeader;

    void command(byte[] bytes, int from, int length) {
        if (!replicationId.isEmpty()) {
            sum.update(bytes, from, length);
        }
    }

    /// @param length the line's length, including its terminator
    /// @param offset the line's file offset
    /// @return the commit record; null for any other annotation
    @Nullable
    AofCommitRecord annotation(byte[] bytes, int from, int length, long offset) throws AofFormatException {
        String line = new String(bytes, from, length, StandardCharsets.UTF_8);
        if (line.startsWith(AofCommitRecord.AT) || LIKE_AT.matcher(line).matches()) {
            Matcher at = require(AT, line, offset);
            sum.update(bytes, from, at.start(4));
            return checked(at, offset);
        }
        if (!replicationId.isEmpty() && line.indexOf(0) >= 0) {
            // Reject an annotation with zero bytes at once: the zeros may have overwritten the checksum line that would
            // otherwise reveal the corruption.
            throw new AofFormatException(offset, "a text annotation", "zeros");
        }
        if (line.startsWith(WriteHeader.WORD)) {
            headerLine = line;
            headerOffset = offset;
        } else if (line.startsWith(AofCommitRecord.HISTORY)) {
            replicationId = require(HISTORY, line, offset).group(1);
            marker = "";
            sum.reset();
        } else if (line.startsWith(AofCommitRecord.EPOCH) && marker.length() < MAX_MARKER_CHARS) {
            marker += line.substring(AofCommitRecord.EPOCH.length()).replace("\r\n", "");
        }
        sum.update(bytes, from, length);
        return null;
    }

    private AofCommitRecord checked(Matcher at, long offset) throws AofFormatException {
        String found = HexFormat.of().toHexDigits((int) sum.getValue());
        if (replicationId.isEmpty() || !found.equals(at.group(4))) {
            throw new AofFormatException(offset, "checksum " + at.group(4) + " of the commands before it", found);
        }
        sum.reset();
        lastWriteHadHeader = !headerLine.isEmpty();
        headerLine = "";
        return new AofCommitRecord(
                replicationId,
                Long.parseLong(at.group(1)),
                Integer.parseInt(at.group(2)),
                marker,
                at.group(3).equals("1"));
    }

    private static Matcher require(Pattern form, String line, long offset) throws AofFormatException {
        Matcher matcher = form.matcher(line);
        if (!matcher.matches()) {
            throw new AofFormatException(offset, "a replication ID or offset annotation", "'" + line.strip() + "'");
        }
        return matcher;
    }

    boolean lastWriteHadHeader() {
        return lastWriteHadHeader;
    }

    /// Whether the batch of commands being read extends past this file offset, according to its `#RRS-WRITE` header.
    boolean writeEndsAfter(long offset) {
        WriteHeader header = WriteHeader.parse(headerLine, headerOffset);
        return header != null && headerOffset + headerLine.length() + header.bytes() > offset;
    }

    /// Whether the rest of the file is expected to have `#RRS-AT` checksum lines. An AOF written by Redis has none.
    boolean hasCommitRecords() {
        return !replicationId.isEmpty();
    }
}
