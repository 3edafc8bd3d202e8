package io.redisreplicaset.datanode.persistence.aof;

import io.redisreplicaset.datanode.text.Ascii;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// The annotation before the commands of one write to the disk. It lets a loader tell a write that a crash has left
/// unfinished from one that was damaged later, whatever the values in it look like.
///
/// Its checksum covers its offset in the file too, so a copy of an append-only file inside of a value has no header.
///
/// @param bytes from the end of this line to the end of the write's [Seal]
/// @param zeros how many of these bytes are 0
/// @param syncedOffset up to where the file was fsynced when the write began
record WriteHeader(long bytes, long zeros, long syncedOffset) {
    static final String WORD = "#RRS-WRITE:";
    static final int MAX_LINE_BYTES = 80;

    private static final Pattern LINE = Pattern.compile(WORD + "(\\d{1,18}) (\\d{1,18}) (\\d{1,18}) ([0-9a-f]{8})\r\n");

    /// @param offset in the file, where the line begins
    byte[] lineAt(long offset) {
        String text = WORD + bytes + " " + zeros + " " + syncedOffset + " ";
        return Ascii.bytes(text + checksum(text, offset) + "\r\n");
    }

    /// @return null where the line is no header that was written at this offset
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
