package io.redisreplicaset.datanode.persistence.aof;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Verifies the checksum lines ([AofCommitRecord]) that follow each batch of commands in an AOF file. It must be given
/// all of the file's bytes in order.
final class AofCommitReader {
    private static final Pattern HISTORY = Pattern.compile(AofCommitRecord.HISTORY + "([0-9a-f]{40})\r\n");
    private static final Pattern AT =
            Pattern.compile(AofCommitRecord.AT + "(\\d{1,18}) (\\d{1,9}) ([01]) ([0-9a-f]{8})\r\n");

    /// Matches a commit record whose prefix is corrupt.
    private static final Pattern LIKE_AT = Pattern.compile("#.{7}\\d+ \\d+ [01] [0-9a-f]{8}\r\n", Pattern.DOTALL);

    /// A sanity limit on the text collected from the AOF's `#RRS-EPOCH` annotations. Valid text is far shorter.
    private static final int MAX_MARKER_CHARS = 64 * 1024;

    private final CRC32C sum = new CRC32C();
    private String replicationId = "";
    private String marker = "";

    // The `#RRS-WRITE` line that gives the length of the current batch of commands. It is parsed only if the file ends
    // in the middle of the batch.
    private String headerLine = "";
    private long headerOffset;
    private boolean lastWriteHadHeader;

    void command(byte[] bytes, int from, int length) {
        if (!replicationId.isEmpty()) {
            sum.update(bytes, from, length);
        }
    }

    /// Processes an AOF annotation, which is a line that starts with `#`.
    ///
    /// @param length the line's length, including its terminator
    /// @param offset the line's file offset
    /// @return the verified replication position if this is a checksum line; otherwise null
    @Nullable
    AofCommitRecord annotation(byte[] bytes, int from, int length, long offset) throws AofFormatException {
        String line = new String(bytes, from, length, StandardCharsets.UTF_8);
        if (line.startsWith(AofCommitRecord.AT) || LIKE_AT.matcher(line).matches()) {
            Matcher at = require(AT, line, offset);
            sum.update(bytes, from, at.start(4));
            return checked(at, offset);
        }
        if (!replicationId.isEmpty() && line.indexOf(0) >= 0) {
            // NUL bytes in an annotation mean that the file is damaged. Fail now instead of at the next checksum,
            // because the NULs may have overwritten that checksum too.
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

    /// Whether the current batch of AOF commands should extend past `offset`, according to the length in its
    /// `#RRS-WRITE` header line.
    boolean writeEndsAfter(long offset) {
        WriteHeader header = WriteHeader.parse(headerLine, headerOffset);
        return header != null && headerOffset + headerLine.length() + header.bytes() > offset;
    }

    /// Whether the rest of the file is expected to have `#RRS-AT` checksum lines. An AOF written by Redis has none.
    boolean hasCommitRecords() {
        return !replicationId.isEmpty();
    }
}
