package io.redisreplicaset.operator.archiver;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads the auxiliary fields at the beginning of a data node's RDB.
final class RdbHeader {
    private static final int MAGIC_BYTES = 9;
    private static final int AUX = 0xFA;
    private static final int MAX_SHORT_LENGTH = 0x3F;
    private static final int INT8 = 0xC0;
    private static final int INT16 = 0xC1;
    private static final int INT32 = 0xC2;

    private RdbHeader() {}

    /// The database that was selected in the replication stream when the RDB was taken. Only short fields precede it.
    static int streamDatabase(Path rdb) throws IOException {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(rdb)))) {
            in.skipNBytes(MAGIC_BYTES);
            while (in.readUnsignedByte() == AUX) {
                String name = string(in);
                String value = string(in);
                if (name.equals("repl-stream-db") && value.matches("\\d{1,9}")) {
                    return Integer.parseInt(value);
                }
            }
        }
        throw new IOException("the base has no field repl-stream-db");
    }

    private static String string(DataInputStream in) throws IOException {
        int first = in.readUnsignedByte();
        if (first <= MAX_SHORT_LENGTH) {
            return new String(in.readNBytes(first), StandardCharsets.US_ASCII);
        }
        return switch (first) {
            case INT8 -> Byte.toString(in.readByte());
            case INT16 -> Short.toString(Short.reverseBytes(in.readShort()));
            case INT32 -> Integer.toString(Integer.reverseBytes(in.readInt()));
            default -> throw new IOException("the base has an unexpected field before repl-stream-db");
        };
    }
}
