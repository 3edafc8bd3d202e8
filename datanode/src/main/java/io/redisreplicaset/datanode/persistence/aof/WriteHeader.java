package io.redisreplicaset.datanode.persistence.aof;

import io.redisreplicaset.datanode.text.Ascii;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// The `#RRS-WRITE` annotation line before each batch of AOF commands. The loader uses it to tell a write interrupted
/// by a crash from later corruption.
///
/// The line's checksum includes its file offset, so a copy of such a line inside a user's value is not mistaken for a
/// real one.
///
/// @param bytes the length of the batch, from after this line through its closing [AofCommitRecord]
/// @param zeros how many of these bytes are 0
/// @param syncedOffset how much of the file was fsynced when the write began
record WriteHeader(long bytes, long zeros, long syncedOffset) {
    static final String WORD = "#RRS-WRITE:";
    static final int MAX_LINE_BYTES = 80;

    private static final Pattern LINE = Pattern.compile(WORD + "(\\d{1,18}) (\\d{1,18}) (\\d{1,18}) ([0-9a-f]{8})\r\n");

    /// Encodes this annotation line, including its checksum.
    ///
    /// @param offset the file offset at which the line starts
    byte[] lineAt(long offset) {
        String text = WORD + bytes + " " + zeros + " " + syncedOffset + " ";
        return Ascii.bytes(text + checksum(text, offset) + "\r\n");
    }

    /// Parses a `#RRS-WRITE` annotation that was found at the given file offset.
    ///
    /// @return null if the line is malformed or its checksum, which includes the offset, is wrong
    static @Nullable WriteHeader parse(String line, long offset) {
        Matcher found = LINE.matcher(line);
        if (!found.matches() || !found.group(4).equals(checksum(line.substring(0, found.start(4)), offset))) {
            return null;
        }
        return new WriteHeader(
                Long.parseLong(found.group(1)), Long.parseLong(found.group(2)), Long.parseLong(found.group(3)));
    }

    private static String checksum(String text, long offset) {
        CRC32C sum = new CRC32C();
        sum.update(Ascii.bytes(text + offset));
        return HexFormat.of().toHexDigits((int) sum.getValue());
    }
}
