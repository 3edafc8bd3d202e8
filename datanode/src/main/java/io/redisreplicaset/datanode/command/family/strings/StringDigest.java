package io.redisreplicaset.datanode.command.family.strings;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import io.redisreplicaset.datanode.value.StoredBytes;
import java.util.HexFormat;

/// The digest of a string, as in Redis: its 64-bit XXH3 hash with seed 0.
final class StringDigest {
    /// A longer value is read in chunks, because it may be larger than the heap.
    private static final int CHUNK_BYTES = 1024;

    private StringDigest() {}

    /// The digest as 16 lower-case hexadecimal digits.
    static String hex(StoredBytes value) {
        long hash =
                value.length() <= CHUNK_BYTES ? Hashing.xxh3_64().hashBytesToLong(value.bytes()) : hashInChunks(value);
        return HexFormat.of().toHexDigits(hash);
    }

    private static long hashInChunks(StoredBytes value) {
        HashStream64 stream = Hashing.xxh3_64().hashStream();
        byte[] chunk = new byte[CHUNK_BYTES];
        for (int left = value.length(); left > 0; left -= CHUNK_BYTES) {
            int count = Math.min(CHUNK_BYTES, left);
            value.copyOut(value.length() - left, chunk, 0, count);
            stream.putBytes(chunk, 0, count);
        }
        return stream.getAsLong();
    }
}
