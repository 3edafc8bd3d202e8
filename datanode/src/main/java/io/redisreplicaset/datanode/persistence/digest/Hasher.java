package io.redisreplicaset.datanode.persistence.digest;

import io.redisreplicaset.datanode.value.StoredBytes;
import io.redisreplicaset.datanode.value.StreamId;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/// Hashes a sequence of numbers and strings with SHA-256, in constant memory. Each string is preceded by its length, so
/// `ab`, `c` differs from `a`, `bc`.
final class Hasher {
    private static final int BUFFER_BYTES = 8 * 1024;

    /// The sum of the first 128 bits of several hashes, which does not depend on their order.
    static final class Sum {
        private long high;
        private long low;

        String hex() {
            return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
        }
    }

    private final MessageDigest sha256;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    private long hashedBytes;

    Hasher() {
        try {
            sha256 = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }

    void add(long number) {
        if (buffer.remaining() < Long.BYTES) {
            flush();
        }
        buffer.putLong(number);
    }

    void add(StreamId id) {
        add(id.millis());
        add(id.sequence());
    }

    void add(Sum sum) {
        add(sum.high);
        add(sum.low);
    }

    void add(byte[] string) {
        add(new StoredBytes.OnHeap(string));
    }

    void add(StoredBytes string) {
        int length = string.length();
        add(length);
        int from = 0;
        while (from < length) {
            if (!buffer.hasRemaining()) {
                flush();
            }
            int count = Math.min(buffer.remaining(), length - from);
            string.copyOut(from, buffer.array(), buffer.position(), count);
            buffer.position(buffer.position() + count);
            from += count;
        }
    }

    /// Adds bytes without their length.
    void addRaw(byte[] bytes, int offset, int length) {
        if (buffer.remaining() < length) {
            flush();
            sha256.update(bytes, offset, length);
            hashedBytes += length;
        } else {
            buffer.put(bytes, offset, length);
        }
    }

    /// Adds the hash of the sequence to `sum`, and begins a new sequence.
    void finishInto(Sum sum) {
        flush();
        ByteBuffer hash = ByteBuffer.wrap(sha256.digest());
        sum.high += hash.getLong();
        sum.low += hash.getLong();
    }

    /// The length of all sequences so far.
    long hashedBytes() {
        return hashedBytes + buffer.position();
    }

    private void flush() {
        sha256.update(buffer.array(), 0, buffer.position());
        hashedBytes += buffer.position();
        buffer.clear();
    }
}
