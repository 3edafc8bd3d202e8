package io.redisreplicaset.operator.transfer;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The auxiliary fields at the beginning of an RDB, up to the first long or compressed one. A data node writes the
/// fields that are used here before any such field.
public record RdbHeader(Map<String, String> fields) {
    private static final int MAGIC_BYTES = 9;
    private static final int MAX_FIELDS = 32;
    private static final int AUX = 0xFA;
    private static final int MAX_SHORT_LENGTH = 0x3F;
    private static final int INT8 = 0xC0;
    private static final int INT16 = 0xC1;
    private static final int INT32 = 0xC2;

    public static RdbHeader read(Path rdb) throws IOException {
        Map<String, String> fields = new HashMap<>();
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(rdb)))) {
            in.skipNBytes(MAGIC_BYTES);
            for (int i = 0; i < MAX_FIELDS && in.readUnsignedByte() == AUX; i++) {
                Optional<String> name = string(in);
                Optional<String> value = name.isEmpty() ? Optional.empty() : string(in);
                if (value.isEmpty()) {
                    break;
                }
                fields.put(name.orElseThrow(), value.get());
            }
        } catch (EOFException _) {
            // The data node reports a truncated file when it loads it.
        }
        return new RdbHeader(Map.copyOf(fields));
    }

    private static Optional<String> string(DataInputStream in) throws IOException {
        int first = in.readUnsignedByte();
        if (first <= MAX_SHORT_LENGTH) {
            return Optional.of(new String(in.readNBytes(first), StandardCharsets.US_ASCII));
        }
        return switch (first) {
            case INT8 -> Optional.of(Byte.toString(in.readByte()));
            case INT16 -> Optional.of(Short.toString(Short.reverseBytes(in.readShort())));
            case INT32 -> Optional.of(Integer.toString(Integer.reverseBytes(in.readInt())));
            default -> Optional.empty();
        };
    }

    /// The database that was selected in the replication stream when the RDB was taken.
    public Optional<Integer> streamDatabase() {
        return field("repl-stream-db", "\\d{1,9}").map(Integer::valueOf);
    }

    /// When the RDB was taken, rounded down to a second.
    Optional<Instant> time() {
        return field("ctime", "\\d{1,11}").map(seconds -> Instant.ofEpochSecond(Long.parseLong(seconds)));
    }

    /// `replication-id:offset`, or empty.
    String position() {
        return field("repl-id", "[0-9a-f]{40}")
                .flatMap(id -> field("repl-offset", "\\d{1,18}").map(offset -> id + ":" + offset))
                .orElse("");
    }

    private Optional<String> field(String name, String regex) {
        return Optional.ofNullable(fields.get(name)).filter(value -> value.matches(regex));
    }
}
