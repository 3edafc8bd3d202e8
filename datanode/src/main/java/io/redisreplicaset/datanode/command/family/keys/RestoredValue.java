package io.redisreplicaset.datanode.command.family.keys;

import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.Invocation;
import io.redisreplicaset.datanode.keyspace.ChunkedStringBuilder;
import io.redisreplicaset.datanode.persistence.rdb.CollectionBuilder;
import io.redisreplicaset.datanode.persistence.rdb.IdempotencyRecord;
import io.redisreplicaset.datanode.persistence.rdb.RdbString;
import io.redisreplicaset.datanode.persistence.rdb.RdbVisitor;
import io.redisreplicaset.datanode.persistence.rdb.StreamBuilder;
import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.ExtendedValue;
import io.redisreplicaset.datanode.value.StreamRestorer;
import io.redisreplicaset.datanode.value.StreamValue;
import io.redisreplicaset.datanode.value.ValueBuilder;
import io.redisreplicaset.datanode.value.extended.FieldBytes;
import org.jspecify.annotations.Nullable;

/// The value that RESTORE decodes. It is stored under its key only after it is fully validated.
final class RestoredValue implements RdbVisitor {
    /// A core type's payload is at most about twice as large as its value in memory, where integers are not text.
    private static final int PAYLOAD_GROWTH = 2;

    private final Invocation in;
    private byte @Nullable [] string;
    private @Nullable ChunkedStringBuilder longString;
    private @Nullable CollectionBuilder elements;
    private @Nullable ValueBuilder incomplete;
    private @Nullable CollectionValue filled;

    RestoredValue(Invocation in) {
        this.in = in;
    }

    @Override
    public void reserveHeap(long bytes) {
        if (elements != null) {
            elements.forgetLastElement();
        }
        new HeapBudget(in).take(bytes);
    }

    @Override
    public void string(int database, RdbString key, RdbString value, long expireAtMillis) {
        string = value.copy();
    }

    @Override
    public Parts longString(int database, RdbString key, int length, long expireAtMillis) {
        ChunkedStringBuilder arriving = in.database().strings().beginChunked(length);
        longString = arriving;
        return new Parts() {
            @Override
            public void next(RdbString part) {
                arriving.add(part.array(), part.offset(), part.length());
            }

            @Override
            public void end() {}
        };
    }

    @Override
    public Elements elements(int database, RdbString key, Kind kind, long expireAtMillis) {
        CollectionBuilder value =
                CollectionBuilder.of(kind, in.node().keyspace().values());
        elements = value;
        filled = value.value();
        return value;
    }

    @Override
    public Stream stream(int database, RdbString key, long expireAtMillis) {
        StreamRestorer filler = new StreamRestorer(in.node().keyspace().values());
        filled = filler.stream();
        return new StreamBuilder(filler, () -> 0, () -> {});
    }

    @Override
    public Fields extended(int database, RdbString key, ExtendedType type, int version, long expireAtMillis) {
        ValueBuilder builder = type.builder(in.node().keyspace().values(), version);
        incomplete = builder;
        return new Fields(builder, () -> {
            incomplete = null;
            filled = builder.value();
        });
    }

    @Override
    public void idempotency(IdempotencyRecord record) {
        if (filled instanceof StreamValue stream) {
            in.node().keyspace().memory().reserveForElement(record.size());
            record.applyTo(stream);
        }
    }

    /// Whether the value is valid: a collection must be non-empty and have no duplicate members or fields.
    boolean isValid() {
        CollectionBuilder value = elements;
        return value == null || (!value.hasDuplicates() && value.value().size() > 0);
    }

    boolean hasFieldTtls() {
        return filled != null && filled.encoding().hasFieldTtls();
    }

    /// The approximate size limit of a new payload of the value if it is a collection, and otherwise 0.
    long maxPayloadBytes() {
        if (filled instanceof ExtendedValue value) {
            // Its fields can be many times larger than its memory: JSON writes a control character as six bytes.
            long[] bytes = {0};
            value.type()
                    .fields(in.node().keyspace().memory(), value.root())
                    .writeAll(new FieldBytes((_, _, length) -> bytes[0] += length));
            return bytes[0];
        }
        return filled == null ? 0 : PAYLOAD_GROWTH * filled.bytes(Integer.MAX_VALUE);
    }

    /// Stores the decoded value under the key that the RESTORE request names.
    void put(long expireAt) {
        if (filled != null) {
            in.put(1, filled, expireAt);
        } else if (longString != null) {
            in.put(1, longString, expireAt);
        } else if (string != null) {
            in.set(1, string, 0, string.length, expireAt);
        }
    }

    /// Frees the value without storing it.
    void discard() {
        if (incomplete != null) {
            incomplete.discard();
        }
        if (filled != null) {
            filled.discard();
        }
        if (longString != null) {
            longString.discard();
        }
    }
}
