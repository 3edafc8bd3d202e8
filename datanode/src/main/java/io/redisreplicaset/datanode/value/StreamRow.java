package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.structure.PackedReader;

/// Some entries of a stream in one packed row, byte for byte as Redis keeps them. Ids count from the one that the row
/// begins with; an entry whose fields are those of the first one does not name them again. What is deleted is only
/// marked.
///
/// ```
///     record:  long milliseconds | long sequence | int packed row
///     row:     entries not deleted | deleted ones | number of fields | fields | 0 | entries
///     entry:   flags | milliseconds | sequence | [number of fields] | [field] value … | elements of this entry so far
/// ```
public final class StreamRow {
    static final int RECORD_SIZE = 20;
    static final int PACKED = 16;
    static final int DELETED = 1;
    static final int HAS_FIRST_FIELDS = 2;

    /// Flags and both parts of the id.
    static final int HEAD = 3;

    private final StreamId base;
    private final PackedReader row;
    private final int fieldsAt;
    private final long fields;

    StreamRow(DataReader data, int record) {
        this(StreamId.read(data, data.at(record)), new PackedReader(data, data.getInt(data.at(record) + PACKED)));
    }

    StreamRow(StreamId base, PackedReader row) {
        this.base = base;
        this.row = row;
        int numberAt = skip(row.first(), 2);
        this.fields = row.number(numberAt);
        this.fieldsAt = row.next(numberAt);
    }

    /// Whether a listpack that somebody else has made is a row whose ids count from this one.
    public static boolean isSound(StreamId base, byte[] listpack) {
        return StreamRowCheck.isSound(base, listpack);
    }

    /// What its ids count from.
    public StreamId base() {
        return base;
    }

    /// The bytes as they stand in a dump.
    public byte[] toListpack() {
        return row.toListpack();
    }

    /// The same without a copy of them.
    public StoredBytes storedListpack() {
        return new StoredBytes.InMemory(row.data(), row.start(), row.length());
    }

    long living() {
        return row.number(row.first());
    }

    long deleted() {
        return row.number(row.next(row.first()));
    }

    /// Fields of the first entry, which begin at [#fieldsAt].
    long fields() {
        return fields;
    }

    int fieldsAt() {
        return fieldsAt;
    }

    private int skip(int from, long elements) {
        int at = from;
        for (long i = 0; i < elements; i++) {
            at = row.next(at);
        }
        return at;
    }

    // --- from entry to entry; each is named by its offset, 0 is none ---

    int first() {
        return skip(fieldsAt, fields + 1);
    }

    int last() {
        return endingWith(row.last());
    }

    int next(int entry) {
        int at = skip(entry, HEAD);
        return hasFirstFields(entry) ? skip(at, fields + 1) : skip(at, 2 + 2 * row.number(at));
    }

    int previous(int entry) {
        return endingWith(row.previous(entry));
    }

    private int endingWith(int countAt) {
        int at = countAt;
        long elements = row.number(countAt); // 0 in front of the first entry
        for (long i = 0; i < elements; i++) {
            at = row.previous(at);
        }
        return elements == 0 ? 0 : at;
    }

    // --- an entry ---

    long flags(int entry) {
        return row.number(entry);
    }

    boolean isDeleted(int entry) {
        return (flags(entry) & DELETED) != 0;
    }

    private boolean hasFirstFields(int entry) {
        return (flags(entry) & HAS_FIRST_FIELDS) != 0;
    }

    StreamId id(int entry) {
        int millisAt = row.next(entry);
        return new StreamId(base.millis() + row.number(millisAt), base.sequence() + row.number(row.next(millisAt)));
    }

    int fieldsOf(int entry) {
        return (int) (hasFirstFields(entry) ? fields : row.number(skip(entry, HEAD)));
    }

    void forEachField(int entry, StreamEntries.Visitor visitor) {
        boolean isShort = hasFirstFields(entry);
        int count = fieldsOf(entry);
        int fieldAt = isShort ? fieldsAt : skip(entry, HEAD + 1L);
        int valueAt = isShort ? skip(entry, HEAD) : row.next(fieldAt);
        for (int i = 0; i < count; i++) {
            visitor.field(row.bytes(fieldAt), row.bytes(valueAt));
            fieldAt = row.next(isShort ? fieldAt : valueAt);
            valueAt = row.next(isShort ? valueAt : fieldAt);
        }
    }
}
