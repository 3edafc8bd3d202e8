package io.redisreplicaset.datanode.persistence.rdb;

import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.value.IdempotencyHeader;
import io.redisreplicaset.datanode.value.IdempotencyReader;
import io.redisreplicaset.datanode.value.IdempotencyTable;
import io.redisreplicaset.datanode.value.IdempotentId;
import io.redisreplicaset.datanode.value.StreamId;
import io.redisreplicaset.datanode.value.StreamReader;
import io.redisreplicaset.datanode.value.StreamValue;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/// A stream's limits and counters for `XADD … IDMP`, and at most one of its IDs.
///
/// Redis 7.0 has no such state, so a record travels where that release ignores it: in an aux field after the
/// stream's value, and in extra arguments of `REPLCONF GETACK`. All numbers are big-endian:
///
/// ```
///     long duration, maximum size, added, duplicates | [ entry id | int producer length | producer | message ]
/// ```
public record IdempotencyRecord(
        IdempotencyHeader header, @Nullable IdempotentId id) {
    public static final String NAME = "replicaset-stream-idmp";

    private static final int HEADER_BYTES = 4 * Long.BYTES;
    private static final int ID_BYTES = 2 * Long.BYTES + Integer.BYTES;

    /// The records that rebuild a stream's state; none if it has never used the feature.
    public static Iterator<IdempotencyRecord> allOf(StreamReader stream) {
        IdempotencyReader table = stream.idempotency();
        if (table == null) {
            return Collections.emptyIterator();
        }
        IdempotencyHeader header = table.header();
        Iterator<IdempotentId> ids = table.ids();
        return new Iterator<>() {
            private boolean isFirst = true;

            @Override
            public boolean hasNext() {
                return isFirst || ids.hasNext();
            }

            @Override
            public IdempotencyRecord next() {
                IdempotentId id = isFirst ? null : ids.next();
                isFirst = false;
                return new IdempotencyRecord(header, id);
            }
        };
    }

    /// @return null if the bytes are not a valid record
    public static @Nullable IdempotencyRecord decode(byte[] bytes) {
        if (bytes.length != HEADER_BYTES && bytes.length < HEADER_BYTES + ID_BYTES) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        IdempotencyHeader header = new IdempotencyHeader(in.getLong(), in.getLong(), in.getLong(), in.getLong());
        if (!header.isValid()) {
            return null;
        }
        if (!in.hasRemaining()) {
            return new IdempotencyRecord(header, null);
        }
        StreamId entry = new StreamId(in.getLong(), in.getLong());
        int producerBytes = in.getInt();
        if (producerBytes < 0 || producerBytes > in.remaining()) {
            return null;
        }
        byte[] producer = new byte[producerBytes];
        byte[] message = new byte[in.remaining() - producerBytes];
        in.get(producer).get(message);
        return new IdempotencyRecord(header, new IdempotentId(producer, message, entry));
    }

    /// The encoded size in bytes.
    public int size() {
        return HEADER_BYTES + (id == null ? 0 : ID_BYTES + id.nameBytes());
    }

    private byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(size());
        out.putLong(header.durationSeconds()).putLong(header.maxSize());
        out.putLong(header.added()).putLong(header.duplicates());
        if (id != null) {
            out.putLong(id.entry().millis()).putLong(id.entry().sequence());
            out.putInt(id.producer().length).put(id.producer()).put(id.message());
        }
        return out.array();
    }

    void writeAux(RdbOutput out) {
        AuxRecord.write(out, NAME, encode());
    }

    /// The form for the replication stream and the AOF. REPLCONF takes its arguments in pairs, hence the word
    /// KEY.
    public byte[][] toCommand(byte[] key) {
        return new byte[][] {
            Ascii.bytes("REPLCONF"),
            Ascii.bytes("GETACK"),
            Ascii.bytes("*"),
            Ascii.bytes(NAME),
            encode(),
            Ascii.bytes("KEY"),
            key
        };
    }

    /// The caller must have reserved memory for an element of [#size] bytes.
    public void applyTo(StreamValue stream) {
        IdempotencyTable table = stream.setIdempotency(header);
        if (id != null) {
            table.put(id);
        }
    }
}
