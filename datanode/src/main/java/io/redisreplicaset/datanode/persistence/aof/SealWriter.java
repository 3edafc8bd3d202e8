package io.redisreplicaset.datanode.persistence.aof;

import io.redisreplicaset.datanode.text.Ascii;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Puts a [Seal] around commands.
public final class SealWriter {
    private static final int MARKER_CHARS_A_LINE = 200;

    private SealWriter() {}

    /// @param before the seal with which the file ends; null where it ends otherwise, or that is not known
    /// @param seal null for none
    /// @return all that is to be appended
    public static List<byte[]> sealed(@Nullable Seal before, List<byte[]> commands, @Nullable Seal seal) {
        if (seal == null || (commands.isEmpty() && seal.equals(before))) {
            return commands;
        }
        List<byte[]> all = new ArrayList<>(commands.size() + 3);
        if (before == null
                || !before.replicationId().equals(seal.replicationId())
                || !before.marker().equals(seal.marker())) {
            all.add(opening(seal));
        }
        all.addAll(commands);
        all.add(Ascii.bytes(Seal.AT + seal.offset() + " " + seal.database() + (seal.vouches() ? " 1 " : " 0 ")));
        CRC32C sum = new CRC32C();
        all.forEach(sum::update);
        all.add(Ascii.bytes(HexFormat.of().toHexDigits((int) sum.getValue()) + "\r\n"));
        return all;
    }

    private static byte[] opening(Seal seal) {
        StringBuilder text = new StringBuilder(Seal.HISTORY + seal.replicationId() + "\r\n");
        String marker = seal.marker();
        for (int at = 0; at < marker.length(); at += MARKER_CHARS_A_LINE) {
            text.append(Seal.EPOCH)
                    .append(marker, at, Math.min(marker.length(), at + MARKER_CHARS_A_LINE))
                    .append("\r\n");
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }
}
