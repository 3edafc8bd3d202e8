package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.structure.ListpackReader;
import java.util.function.BiConsumer;

/// A stream node: consecutive entries in one listpack, byte-compatible with Redis. Ids are deltas from the node's base
/// id. An entry with the same field names as the first omits them. Deleted entries are only flagged.
///
/// ```
///     record:    long milliseconds | long sequence | int listpack
///     listpack:  live count | deleted count | field count | fields | 0 | entries
///     entry:     flags | milliseconds | sequence | [field count] | [field] value … | element count of this entry
/// ```
public final class StreamNode {
    static final int RECORD_SIZE = 20;
    static final int PACKED = 16;
    public static final int DELETED = 1;
    public static final int HAS_FIRST_FIELDS = 2;

    /// The number of listpack elements in a stream entry's header: the flags, the id's milliseconds and the id's
    /// sequence.
    public static final int HEAD = 3;

    private final StreamId base;
    private final ListpackReader reader;
    private final int fieldsAt;
    private final long fields;

    StreamNode(DataReader data, int record) {
        this(StreamId.read(data, data.at(record)), new ListpackReader(data, data.getInt(data.at(record) + PACKED)));
    }

    StreamNode(StreamId base, ListpackReader reader) {
        this.base = base;
        this.reader = reader;
        int numberAt = skip(reader.first(), 2);
        this.fields = reader.number(numberAt);
        this.fieldsAt = reader.next(numberAt);
    }

    /// The base id, to which this stream node's entry ids are relative.
    public StreamId base() {
        return base;
    }

    /// A zero-copy view of the listpack.
    public StoredBytes storedListpack() {
        return new StoredBytes.InMemory(reader.data(), reader.start(), reader.length());
    }

    long liveCount() {
        return reader.number(reader.first());
    }

    long deleted() {
        return reader.number(reader.next(reader.first()));
    }

    /// The number of fields in the node's first entry. Their names start at [#fieldsAt].
    long fields() {
        return fields;
    }

    int fieldsAt() {
        return fieldsAt;
    }

    private int skip(int from, long elements) {
        int at = from;
        for (long i = 0; i < elements; i++) {
            at = reader.next(at);
        }
        return at;
    }

    // --- navigation; an entry is identified by its listpack offset, and 0 means none ---

    int first() {
        return skip(fieldsAt, fields + 1);
    }

    int last() {
        return endingWith(reader.last());
    }

    int next(int entry) {
        int at = skip(entry, HEAD);
        return hasFirstFields(entry) ? skip(at, fields + 1) : skip(at, 2 + 2 * reader.number(at));
    }

    int previous(int entry) {
        return endingWith(reader.previous(entry));
    }

    private int endingWith(int countAt) {
        int at = countAt;
        long elements = reader.number(countAt); // the entry's element count; 0 marks the node's header instead
        for (long i = 0; i < elements; i++) {
            at = reader.previous(at);
        }
        return elements == 0 ? 0 : at;
    }

    // --- an entry ---

    long flags(int entry) {
        return reader.number(entry);
    }

    boolean isDeleted(int entry) {
        return (flags(entry) & DELETED) != 0;
    }

    private boolean hasFirstFields(int entry) {
        return (flags(entry) & HAS_FIRST_FIELDS) != 0;
    }

    StreamId id(int entry) {
        int millisAt = reader.next(entry);
        return new StreamId(
                base.millis() + reader.number(millisAt), base.sequence() + reader.number(reader.next(millisAt)));
    }

    int fieldsOf(int entry) {
        return (int) (hasFirstFields(entry) ? fields : reader.number(skip(entry, HEAD)));
    }

    void forEachField(int entry, StreamEntries.Visitor visitor) {
        visitFields(entry, (fieldAt, valueAt) -> visitor.field(reader.bytes(fieldAt), reader.bytes(valueAt)));
    }

    void forEachStoredField(int entry, BiConsumer<StoredBytes, StoredBytes> visitor) {
        visitFields(
                entry,
                (fieldAt, valueAt) -> visitor.accept(StoredBytes.of(reader, fieldAt), StoredBytes.of(reader, valueAt)));
    }

    private interface OffsetVisitor {
        void field(int fieldAt, int valueAt);
    }

    private void visitFields(int entry, OffsetVisitor visitor) {
        boolean isShort = hasFirstFields(entry);
        int count = fieldsOf(entry);
        int fieldAt = isShort ? fieldsAt : skip(entry, HEAD + 1L);
        int valueAt = isShort ? skip(entry, HEAD) : reader.next(fieldAt);
        for (int i = 0; i < count; i++) {
            visitor.field(fieldAt, valueAt);
            fieldAt = reader.next(isShort ? fieldAt : valueAt);
            valueAt = reader.next(isShort ? valueAt : fieldAt);
        }
    }
}
