package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.Packed;
import io.redisreplicaset.datanode.structure.PackedElements;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A hash: fields with their values. While it is small they stand in a row, each field before its value. Fields may
/// expire: then [ExpiringFields] has them all.
///
/// Nothing here removes a field because its time is over: that is the business of whoever writes the history. Who
/// says what time it is ([#seenAt]) doesn't see such a field, and may put another one in its place.
public final class HashValue extends Compound {
    /// In the place of the time of a field that does not expire.
    public static final long STAYS = 0;

    /// In the place of the time of a field that is not there.
    public static final long NO_FIELD = -1;

    private long nowMillis = Long.MIN_VALUE;

    /// Hears of fields and their values.
    @FunctionalInterface
    public interface Visitor {
        void field(byte[] field, byte[] value);
    }

    HashValue(ValueParts parts, Encoding encoding, int root, Holder holder) {
        super(parts, encoding, root, holder);
    }

    public static HashValue create(ValueParts parts) {
        int row = Packed.create(parts.memory()).reference();
        return new HashValue(parts, Encoding.SHORT_HASH, row, Holder.NOBODY);
    }

    private boolean isPacked() {
        return encoding() == Encoding.SHORT_HASH || encoding() == Encoding.SHORT_EXPIRING_HASH;
    }

    private int fields() {
        return hasTimes() ? ExpiringFields.of(memory, root()) : root();
    }

    /// What stands in a row for each field.
    private int stride() {
        return hasTimes() ? 3 : 2;
    }

    private Packed row() {
        return new Packed(memory, fields());
    }

    private ElementTable table() {
        return new ElementTable(parts, fields());
    }

    /// Fields that are there, whether their time is over or not.
    @Override
    public long size() {
        return isPacked() ? row().size() / stride() : table().size();
    }

    // ------------------------------------------------------------------ times

    /// From here on a field whose time is over is not seen.
    public HashValue seenAt(long unixMillis) {
        nowMillis = unixMillis;
        return this;
    }

    /// Whether any field expires.
    public boolean hasTimes() {
        return encoding().hasFieldTimes();
    }

    private boolean isOver(long time) {
        return time > STAYS && time < nowMillis;
    }

    /// How many fields are there whose time is over.
    private long over() {
        return hasTimes() ? new ExpiringFields(this).before(nowMillis) : 0;
    }

    /// How many fields are seen.
    public long seen() {
        return size() - over();
    }

    /// Whether there is a field whose time is over, and that nobody has removed yet.
    public boolean isOver(byte[] field, int offset, int length) {
        return hasTimes() && isOver(new ExpiringFields(this).time(field, offset, length));
    }

    /// The time at which a field expires, as Unix time in milliseconds, or [#STAYS], or [#NO_FIELD].
    public long time(byte[] field, int offset, int length) {
        if (!hasTimes()) {
            return get(field, offset, length) == null ? NO_FIELD : STAYS;
        }
        long time = new ExpiringFields(this).time(field, offset, length);
        return isOver(time) ? NO_FIELD : time;
    }

    /// Gives a field that is there a time at which it expires, above 0, or takes that away: [#STAYS].
    public void expire(byte[] field, int offset, int length, long unixMillis) {
        if (!hasTimes()) {
            if (unixMillis == STAYS) {
                return;
            }
            ExpiringFields.makeRoomIn(this);
        }
        new ExpiringFields(this).expire(field, offset, length, unixMillis);
    }

    /// When the first field expires; the end of all time where none does.
    public long firstTime() {
        return hasTimes() ? firstTime(memory, encoding(), root()) : Long.MAX_VALUE;
    }

    /// The same for a hash that [Encoding#hasFieldTimes], now or in a snapshot.
    public static long firstTime(DataReader data, Encoding encoding, int root) {
        return ExpiringFields.firstTime(data, encoding, root);
    }

    /// Removes fields whose time is over, the earliest first.
    ///
    /// @param most how many at once
    /// @param removed hears of each, and tells whether to go on
    public void removeOver(int most, Predicate<byte[]> removed) {
        if (hasTimes()) {
            new ExpiringFields(this).removeBefore(nowMillis, most, removed);
        }
    }

    /// Where the database has noted such a hash: see [#place(Memory, int, int)].
    public static int place(Memory memory, int root) {
        return ExpiringFields.place(memory, root);
    }

    /// Notes a place for a hash that [#hasTimes].
    public static void place(Memory memory, int root, int place) {
        ExpiringFields.place(memory, root, place);
    }

    // ------------------------------------------------------------------ fields

    /// The value of a field; null where there is none.
    public byte @Nullable [] get(byte[] field, int offset, int length) {
        if (isPacked()) {
            Packed row = row();
            int at = row.find(field, offset, length, row.first(), stride() - 1);
            if (at == 0 || (hasTimes() && isOver(ExpiringFields.timeAt(row, at)))) {
                return null;
            }
            return row.bytes(row.next(at));
        }
        int record = table().find(field, offset, length);
        if (record == 0 || isOver(ElementRecord.time(memory, memory.at(record)))) {
            return null;
        }
        return ElementRecord.value(memory, memory.at(record));
    }

    public byte @Nullable [] get(byte[] field) {
        return get(field, 0, field.length);
    }

    /// Gives a field a value. It stays from now on, whatever time it had.
    ///
    /// @return whether the field is new
    public boolean put(byte[] field, int offset, int length, byte[] value, int valueOffset, int valueLength) {
        if (hasTimes()) {
            return put(field, offset, length, value, valueOffset, valueLength, false);
        }
        if (isPacked()) {
            Packed row = row();
            int at = row.find(field, offset, length, row.first(), 1);
            boolean isSmall = parts.limits().packsInHash(length)
                    && parts.limits().packsInHash(valueLength)
                    && parts.limits()
                            .packsHash(row.size() / 2 + (at == 0 ? 1 : 0), (long) row.length() + length + valueLength);
            if (isSmall || !hasRoomToUnpack(row)) {
                PackedElements added = parts.elements(2, (long) length + valueLength);
                if (at == 0) {
                    row.append(added.add(field, offset, length).add(value, valueOffset, valueLength));
                } else {
                    row.replace(row.next(at), added.add(value, valueOffset, valueLength));
                }
                lies(Encoding.SHORT_HASH, row.reference());
                return at == 0;
            }
            unpack();
        }
        return table().put(field, offset, length, value, valueOffset, valueLength);
    }

    public boolean put(byte[] field, byte[] value) {
        return put(field, 0, field.length, value, 0, value.length);
    }

    /// The same, but a field that was there expires when it did before.
    public boolean putKeepingTime(
            byte[] field, int offset, int length, byte[] value, int valueOffset, int valueLength) {
        return hasTimes()
                ? put(field, offset, length, value, valueOffset, valueLength, true)
                : put(field, offset, length, value, valueOffset, valueLength);
    }

    private boolean put(
            byte[] field, int offset, int length, byte[] value, int valueOffset, int valueLength, boolean keepsTime) {
        ExpiringFields fields = new ExpiringFields(this);
        long time = fields.time(field, offset, length);
        boolean isNew = time == NO_FIELD || isOver(time);
        fields.put(field, offset, length, value, valueOffset, valueLength, keepsTime && !isNew);
        return isNew;
    }

    private void unpack() {
        Packed row = row();
        ElementTable table = ElementTable.create(parts);
        for (int at = row.first(); at != 0; ) {
            int valueAt = row.next(at);
            byte[] field = row.bytes(at);
            byte[] value = row.bytes(valueAt);
            table.put(field, 0, field.length, value, 0, value.length);
            at = row.next(valueAt);
        }
        row.free();
        lies(Encoding.HASH, table.root());
    }

    /// @return whether the field was there
    public boolean remove(byte[] field, int offset, int length) {
        if (hasTimes()) {
            boolean isThere = time(field, offset, length) != NO_FIELD;
            if (isThere) {
                new ExpiringFields(this).remove(field, offset, length);
            }
            return isThere;
        }
        if (!isPacked()) {
            return table().remove(field, offset, length);
        }
        Packed row = row();
        int at = row.find(field, offset, length, row.first(), 1);
        if (at != 0) {
            row.remove(at, 2);
            lies(Encoding.SHORT_HASH, row.reference());
        }
        return at != 0;
    }

    public void forEach(Visitor visitor) {
        ElementWalk walk = elements();
        while (walk.next()) {
            if (!isOver(walk.time())) {
                visitor.field(walk.element(), walk.value());
            }
        }
    }

    /// One step of HSCAN: what is there from the first step to the last is met at least once.
    ///
    /// @return the cursor of the next step, 0 when the walk is over
    public long scan(long cursor, Visitor visitor) {
        if (isPacked()) {
            forEach(visitor);
            return 0;
        }
        return table().scan(cursor, record -> {
            if (isSeen(record)) {
                visit(record, visitor);
            }
        });
    }

    private boolean isSeen(int record) {
        return !isOver(ElementRecord.time(memory, memory.at(record)));
    }

    private void visit(int record, Visitor visitor) {
        long at = memory.at(record);
        visitor.field(ElementRecord.element(memory, at), ElementRecord.value(memory, at));
    }

    /// Shows each visitor one of the fields that are seen, drawn at random, each with the same chance. There must be
    /// one. Valid until the hash changes.
    public Consumer<Visitor> draws(RandomGenerator random) {
        if (isPacked()) {
            Packed row = row();
            int over = (int) over(); // those stand first
            return visitor -> {
                int at = row.at(stride() * (over + random.nextInt(row.size() / stride() - over)));
                visitor.field(row.bytes(at), row.bytes(row.next(at)));
            };
        }
        FieldDraws draws = new FieldDraws(table(), this::isSeen, random);
        return visitor -> visit(draws.next(), visitor);
    }

    /// All fields with their times, also those whose time is over: another node has the same copy.
    @Override
    public HashValue copy() {
        if (isPacked()) {
            int root = hasTimes()
                    ? new ExpiringFields(this).copyOfRow()
                    : row().copy().reference();
            return new HashValue(parts, encoding(), root, Holder.NOBODY);
        }
        HashValue copy =
                new HashValue(parts, Encoding.HASH, ElementTable.create(parts).root(), Holder.NOBODY);
        ElementWalk walk = elements();
        while (walk.next()) {
            byte[] field = walk.element();
            copy.put(field, walk.value());
            if (walk.time() != STAYS) {
                copy.expire(field, 0, field.length, walk.time());
            }
        }
        return copy;
    }

    @Override
    public long bytes(int samples) {
        if (hasTimes()) {
            return new ExpiringFields(this).bytes(samples);
        }
        return isPacked() ? memory.sizeOf(root()) : table().bytes(samples);
    }

    @Override
    public boolean dismantle() {
        if (hasTimes()) {
            return new ExpiringFields(this).dismantle(A_SLICE);
        }
        if (isPacked()) {
            row().free();
            return true;
        }
        return table().dismantle(A_SLICE);
    }

    @Override
    public boolean isLarge() {
        return !isPacked();
    }

    @Override
    public long compact(long from) {
        if (hasTimes()) {
            return new ExpiringFields(this).compact(from, A_SLICE);
        }
        if (isPacked()) {
            lies(Encoding.SHORT_HASH, row().compact());
            return 0;
        }
        ElementTable table = table();
        lies(Encoding.HASH, table.compactRoot());
        return table.compact((int) from, A_SLICE, record -> memory.isSparse(record) ? memory.move(record) : record);
    }
}
