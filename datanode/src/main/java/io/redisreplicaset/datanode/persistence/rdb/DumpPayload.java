package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.persistence.rdb.RdbInput.Token;
import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.ExtendedTypes;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/// The serialized value that DUMP returns and RESTORE accepts.
///
/// ```
///   type, 1 byte | value in RDB format | version, 2 bytes | checksum of the preceding bytes, 8 bytes
/// ```
public final class DumpPayload {
    private static final int VERSION_BYTES = 2;

    /// The size of a DUMP payload's footer: a 2-byte RDB version and an 8-byte checksum.
    static final int FOOTER_BYTES = VERSION_BYTES + Long.BYTES;

    /// A module id follows the type and the first byte of a length.
    private static final int MODULE_ID_AT = 2;

    /// The newest value encoding that Redis 7.0 can read.
    private static final RdbType NEWEST_TYPE = RdbType.STREAM_LISTPACKS_2;

    /// The read chunk size. Chunking avoids a second heap copy of a long string.
    private static final int CHUNK_BYTES = 64 * 1024;

    private static final VarHandle LONG = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /// Receives a payload in chunks.
    @FunctionalInterface
    public interface Sink {
        /// Receives the next chunk of the DUMP payload.
        ///
        /// @param buffer valid only during this call
        void take(byte[] buffer, int offset, int count);
    }

    private DumpPayload() {}

    /// Writes the key's value to `sink` as a DUMP payload.
    ///
    /// @param compressesStrings whether to compress strings if that saves space
    public static void write(StoredKey key, boolean compressesStrings, Sink sink) {
        RdbOutput out = new RdbOutput(compressesStrings);
        Crc64 checksum = new Crc64();
        out.oneByte(ValueFormats.typeOf(key).number());
        ValueContinuation rest = ValueFormats.write(key, out);
        while (rest != null) {
            drain(out, checksum, sink);
            if (rest.write(out, RdbOutput.MAX_CHUNK_BYTES)) {
                rest = null;
            }
        }
        int version = RdbWriter.versionOf(key.hasFieldTtls());
        out.oneByte(version);
        out.oneByte(version >>> Byte.SIZE);
        drain(out, checksum, sink);
        out.fixed8(checksum.value());
        sink.take(out.buffer(), 0, out.size());
    }

    /// The size of a value in RDB format, without the type byte. This takes as long as DUMP, but keeps no output.
    public static long valueBytes(StoredKey key, boolean compressesStrings) {
        return size(key, compressesStrings) - Byte.BYTES - FOOTER_BYTES;
    }

    /// The size of the payload that [#write] would produce.
    public static long size(StoredKey key, boolean compressesStrings) {
        long[] payloadBytes = {0};
        write(key, compressesStrings, (_, _, count) -> payloadBytes[0] += count);
        return payloadBytes[0];
    }

    private static void drain(RdbOutput out, Crc64 checksum, Sink sink) {
        checksum.update(out.buffer(), 0, out.size());
        sink.take(out.buffer(), 0, out.size());
        out.clear();
    }

    /// Whether a payload has a valid checksum and an RDB version that every replica reads: at most 10 (Redis 7.0),
    /// or 12 for a hash with field TTLs.
    public static boolean isValid(ByteBuffer payload) {
        return hasValidChecksum(payload) && versionOf(payload) <= oldestVersionFor(payload);
    }

    /// Whether a payload has a valid checksum and an RDB version that this server can read.
    public static boolean isValidForAnyVersion(ByteBuffer payload) {
        return isOfKnownVersion(payload) && hasValidChecksum(payload);
    }

    private static int versionOf(ByteBuffer payload) {
        int footer = payload.limit() - FOOTER_BYTES;
        return (payload.get(footer) & 0xff) | (payload.get(footer + 1) & 0xff) << Byte.SIZE;
    }

    private static @Nullable RdbType typeOf(ByteBuffer payload) {
        return RdbType.of(payload.get(0) & 0xff, versionOf(payload));
    }

    private static int oldestVersionFor(ByteBuffer payload) {
        RdbType type = typeOf(payload);
        return RdbWriter.versionOf(type != null && type.hasFieldTtls());
    }

    public static boolean hasValidChecksum(ByteBuffer payload) {
        return payload.limit() >= FOOTER_BYTES
                && checksumOf(payload) == (long) LONG.get(payload, payload.limit() - Long.BYTES);
    }

    private static long checksumOf(ByteBuffer payload) {
        Crc64 checksum = new Crc64();
        int end = payload.limit() - Long.BYTES;
        byte[] chunk = new byte[Math.min(CHUNK_BYTES, end)];
        for (int left = end; left > 0; left -= CHUNK_BYTES) {
            int count = Math.min(CHUNK_BYTES, left);
            payload.get(end - left, chunk, 0, count);
            checksum.update(chunk, 0, count);
        }
        return checksum.value();
    }

    /// Whether this server can read the payload's RDB version.
    public static boolean isOfKnownVersion(ByteBuffer payload) {
        if (payload.limit() < FOOTER_BYTES) {
            return false;
        }
        int version = versionOf(payload);
        return version <= RdbReader.MAX_REDIS_VERSION || version == RdbReader.VALKEY_VERSION;
    }

    /// Whether every replica knows the encoding of a payload's value.
    ///
    /// @param hasFieldTtls whether the value is a hash with field TTLs, which rules out Redis 7.0 replicas
    public static boolean hasPortableEncoding(ByteBuffer payload, boolean hasFieldTtls) {
        RdbType type = typeOf(payload);
        ExtendedType extended = extendedTypeOf(payload);
        if (extended != null) {
            return moduleIdOf(payload).version() == extended.rdbVersion();
        }
        return type != null && (type.hasFieldTtls() ? hasFieldTtls : type.compareTo(NEWEST_TYPE) <= 0);
    }

    /// The extended type that a payload claims to hold; null for any other payload, even a damaged one.
    public static @Nullable ExtendedType extendedTypeOf(ByteBuffer payload) {
        // Every id of a type that this server has needs all 64 bits.
        boolean hasId = payload.limit() >= MODULE_ID_AT + Long.BYTES + FOOTER_BYTES
                && payload.get(0) == RdbType.MODULE.number()
                && payload.get(1) == (byte) RdbOpcode.LENGTH_64_BITS;
        return hasId ? ExtendedTypes.named(moduleIdOf(payload).name()) : null;
    }

    private static ModuleId moduleIdOf(ByteBuffer payload) {
        return ModuleId.of(Long.reverseBytes((long) LONG.get(payload, MODULE_ID_AT)));
    }

    /// Rewrites the footer of a payload with a [portable encoding][#hasPortableEncoding], so that every replica
    /// accepts it. This happens in place, because a payload can be larger than the heap.
    public static void lowerVersion(ByteBuffer payload) {
        int version = oldestVersionFor(payload);
        if (versionOf(payload) > version) {
            payload.put(payload.limit() - FOOTER_BYTES, new byte[] {(byte) version, 0});
            LONG.set(payload, payload.limit() - Long.BYTES, checksumOf(payload));
        }
    }

    /// Passes the value to the visitor with an empty key. Verifies neither version nor checksum.
    ///
    /// @param maxElementBytes the maximum length of a string or element
    /// @throws RdbFormatException if the value is corrupt or unsupported; the visitor may have received part of it
    public static void read(ByteBuffer payload, long maxElementBytes, RdbVisitor visitor) throws RdbFormatException {
        int end = payload.limit() - FOOTER_BYTES;
        if (end <= 0) {
            throw new RdbFormatException(0, "a type", "the end");
        }
        int version = versionOf(payload);
        RdbType type = typeOf(payload);
        ValueDecoder decoder = type == null || isTooNew(type, version) ? null : ValueFormats.decoderOf(type, visitor);
        if (decoder == null) {
            throw new RdbFormatException(0, ValueFormats.EXPECTED_TYPE, RdbInput.hex(payload.get(0) & 0xff));
        }
        decoder.key(0, new RdbString(), RdbVisitor.NEVER);
        Body body = new Body(payload.slice(1, end - 1), new RdbInput(maxElementBytes, visitor::reserveHeap));
        body.parse(decoder);
        // Only this server's streams have aux fields: see StreamFormat.
        while (type == RdbType.STREAM_LISTPACKS_2 && body.read(Token.BYTE) && body.in.number() == RdbOpcode.AUX) {
            body.parse(new AuxRecord(visitor));
        }
    }

    /// The bytes between a payload's type and its footer, which are fed to the tokenizer in chunks.
    private static final class Body {
        private final ByteBuffer bytes;
        private final RdbInput in;
        private final byte[] chunk;

        Body(ByteBuffer bytes, RdbInput in) {
            this.bytes = bytes;
            this.in = in;
            this.chunk = new byte[Math.min(CHUNK_BYTES, bytes.remaining())];
        }

        void parse(RdbRecord record) throws RdbFormatException {
            for (Token expected = record.begin(); expected != Token.END; expected = record.take(in)) {
                if (!read(expected)) {
                    throw new RdbFormatException(in.offset(), "the rest of a value", "the end");
                }
            }
        }

        /// @return false if the bytes end before the token does
        boolean read(Token token) throws RdbFormatException {
            while (!in.read(token)) {
                int count = Math.min(chunk.length, bytes.remaining());
                if (count == 0) {
                    return false;
                }
                bytes.get(chunk, 0, count);
                in.feed(chunk, 0, count);
            }
            return true;
        }
    }

    private static boolean isTooNew(RdbType type, int version) {
        return version <= RdbWriter.VERSION && type.compareTo(NEWEST_TYPE) > 0 && !type.hasFieldTtls();
    }
}
