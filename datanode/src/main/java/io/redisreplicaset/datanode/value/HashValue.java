package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.LinearHashTable;
import io.redisreplicaset.datanode.structure.Listpack;
import io.redisreplicaset.datanode.structure.ListpackBatch;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A Redis hash. A small one is a listpack of field-value pairs. If any field has a TTL, [ExpiringFields] stores all
/// fields.
///
/// This class never deletes expired fields by itself; the master does that and replicates the deletion. After [#asOf]
/// has set the current time, expired fields are hidden and may be overwritten.
public final class HashValue extends CollectionValue {
    /// The expiry value of a field without a TTL.
    public static final long NO_TTL = 0;

    /// The expiry value returned for a field that does not exist.
    public static final long NO_FIELD = -1;

    private long nowMillis = Long.MIN_VALUE;

    /// Receives field-value pairs.
    @FunctionalInterface
    public interface Visitor {
        void field(byte[] field, byte[] value);
    }

    HashValue(ValueParts parts, Encoding encoding, int root, Holder holder) {
        super(parts, encoding, root, holder);
    }

    public static HashValue create(ValueParts parts) {
        int listpack = Listpack.create(parts.memory()).reference();
        return new HashValue(parts, Encoding.SHORT_HASH, listpack, Holder.DETACHED);
    }

    private boolean isListpack() {
        return encoding() == Encoding.SHORT_HASH || encoding() == Encoding.SHORT_EXPIRING_HASH;
    }

    private int fields() {
        return hasTtls() ? ExpiringFields.of(memory, root()) : root();
    }

    /// Listpack entries per field: name, value and, with field TTLs, expiry.
    private int stride() {
        return hasTtls() ? 3 : 2;
    }

    private Listpack listpack() {
        return new Listpack(memory, fields());
    }

    private ElementTable table() {
        return new ElementTable(parts, fields());
    }

    /// The number of stored fields, including expired ones not yet deleted.
    @Override
    public long size() {
        return isListpack() ? listpack().size() / stride() : table().size();
    }

    // ---- Reading and setting field TTLs, and removing expired fields

    /// Sets the current time for this view, which hides fields that expired before it.
    public HashValue asOf(long unixMillis) {
        nowMillis = unixMillis;
        return this;
    }

    /// Whether any field has a TTL.
    public boolean hasTtls() {
        return encoding().hasFieldTtls();
    }

    private boolean isExpired(long time) {
        return time > NO_TTL && time < nowMillis;
    }

    /// The number of expired fields not yet deleted.
    private long expiredCount() {
        return hasTtls() ? new ExpiringFields(this).before(nowMillis) : 0;
    }

    /// The number of unexpired fields.
    public long liveCount() {
        return size() - expiredCount();
    }

    /// Whether the field has expired but is not yet deleted.
    public boolean isExpired(byte[] field, int offset, int length) {
        return hasTtls() && isExpired(new ExpiringFields(this).time(field, offset, length));
    }

    /// Returns the field's expiry as Unix time in milliseconds, [#NO_TTL] if it has no TTL, or [#NO_FIELD].
    public long time(byte[] field, int offset, int length) {
        if (!hasTtls()) {
            boolean exists =
                    isListpack() ? get(field, offset, length) != null : table().find(field, offset, length) != 0;
            return exists ? NO_TTL : NO_FIELD;
        }
        long time = new ExpiringFields(this).time(field, offset, length);
        return isExpired(time) ? NO_FIELD : time;
    }

    /// Sets an existing field's expiry time, which must be positive, or removes its TTL if given [#NO_TTL].
    public void expire(byte[] field, int offset, int length, long unixMillis) {
        if (!hasTtls()) {
            if (unixMillis == NO_TTL) {
                return;
            }
            ExpiringFields.enableTtls(this);
        }
        new ExpiringFields(this).expire(field, offset, length, unixMillis);
    }

    /// The memory that [#expire] needs for a field and value of this total size.
    public static long bytesCopiedForTtl(long pairBytes) {
        return Math.min(pairBytes, ElementRecord.MIN_LARGE_BYTES);
    }

    /// The earliest field expiry; `Long.MAX_VALUE` if no field has a TTL.
    public long earliestExpiry() {
        return hasTtls() ? earliestExpiry(memory, encoding(), root()) : Long.MAX_VALUE;
    }

    /// The earliest field expiry of a hash in live or snapshot data. Requires [Encoding#hasFieldTtls].
    public static long earliestExpiry(DataReader data, Encoding encoding, int root) {
        return ExpiringFields.earliestExpiry(data, encoding, root);
    }

    /// Deletes expired fields, earliest first.
    ///
    /// @param max the maximum number to delete
    /// @param removed receives each deleted field, and returns whether to continue
    public void removeExpired(int max, Predicate<byte[]> removed) {
        if (hasTtls()) {
            new ExpiringFields(this).removeBefore(nowMillis, max, removed);
        }
    }

    /// Returns this hash's position in the database's array of all hashes that have field TTLs. [#indexSlot(Memory,
    /// int, int)] stores it.
    public static int indexSlot(Memory memory, int root) {
        return ExpiringFields.indexSlot(memory, root);
    }

    /// Stores this hash's position in the database's array of all hashes that have field TTLs. [#hasTtls] must be true.
    public static void indexSlot(Memory memory, int root, int indexSlot) {
        ExpiringFields.indexSlot(memory, root, indexSlot);
    }

    // ---- Reading and changing fields, and managing their memory

    /// Returns the field's value, or null if it is absent or expired.
    public byte @Nullable [] get(byte[] field, int offset, int length) {
        if (isListpack()) {
            Listpack listpack = listpack();
            int at = listpack.find(field, offset, length, listpack.first(), stride() - 1);
            if (at == 0 || (hasTtls() && isExpired(ExpiringFields.timeAt(listpack, at)))) {
                return null;
            }
            return listpack.bytes(listpack.next(at));
        }
        int record = table().find(field, offset, length);
        if (record == 0 || isExpired(ElementRecord.time(memory, memory.at(record)))) {
            return null;
        }
        return ElementRecord.value(memory, memory.at(record));
    }

    public byte @Nullable [] get(byte[] field) {
        return get(field, 0, field.length);
    }

    /// Sets a field's value and clears its TTL.
    ///
    /// @return whether the field is new
    public boolean put(byte[] field, int offset, int length, byte[] value, int valueOffset, int valueLength) {
        if (hasTtls()) {
            return put(field, offset, length, value, valueOffset, valueLength, false);
        }
        if (isListpack()) {
            Listpack listpack = listpack();
            int at = listpack.find(field, offset, length, listpack.first(), 1);
            boolean isSmall = parts.limits().packsInHash(length)
                    && parts.limits().packsInHash(valueLength)
                    && parts.limits()
                            .packsHash(
                                    listpack.size() / 2 + (at == 0 ? 1 : 0),
                                    (long) listpack.length() + length + valueLength);
            if (isSmall || !reserveForConversion(listpack)) {
                ListpackBatch added = parts.elements(2, (long) length + valueLength);
                if (at == 0) {
                    listpack.append(added.add(field, offset, length).add(value, valueOffset, valueLength));
                } else {
                    listpack.replace(listpack.next(at), added.add(value, valueOffset, valueLength));
                }
                updateRoot(Encoding.SHORT_HASH, listpack.reference());
                return at == 0;
            }
            convertToTable();
        }
        return table().put(field, offset, length, value, valueOffset, valueLength);
    }

    public boolean put(byte[] field, byte[] value) {
        return put(field, 0, field.length, value, 0, value.length);
    }

    /// Sets a field's value and keeps its TTL. Returns whether the field is new.
    public boolean putKeepingTtl(byte[] field, int offset, int length, byte[] value, int valueOffset, int valueLength) {
        return hasTtls()
                ? put(field, offset, length, value, valueOffset, valueLength, true)
                : put(field, offset, length, value, valueOffset, valueLength);
    }

    private boolean put(
            byte[] field, int offset, int length, byte[] value, int valueOffset, int valueLength, boolean keepsTime) {
        ExpiringFields fields = new ExpiringFields(this);
        long time = fields.time(field, offset, length);
        boolean isNew = time == NO_FIELD || isExpired(time);
        fields.put(field, offset, length, value, valueOffset, valueLength, keepsTime && !isNew);
        return isNew;
    }

    private void convertToTable() {
        Listpack listpack = listpack();
        ElementTable table = ElementTable.create(parts);
        for (int at = listpack.first(); at != 0; ) {
            int valueAt = listpack.next(at);
            byte[] field = listpack.bytes(at);
            byte[] value = listpack.bytes(valueAt);
            table.put(field, 0, field.length, value, 0, value.length);
            at = listpack.next(valueAt);
        }
        listpack.free();
        updateRoot(Encoding.HASH, table.root());
    }

    /// Removes a field, and returns whether the field existed.
    public boolean remove(byte[] field, int offset, int length) {
        if (hasTtls()) {
            boolean isThere = time(field, offset, length) != NO_FIELD;
            if (isThere) {
                new ExpiringFields(this).remove(field, offset, length);
            }
            return isThere;
        }
        if (!isListpack()) {
            return table().remove(field, offset, length);
        }
        Listpack listpack = listpack();
        int at = listpack.find(field, offset, length, listpack.first(), 1);
        if (at != 0) {
            listpack.remove(at, 2);
            updateRoot(Encoding.SHORT_HASH, listpack.reference());
        }
        return at != 0;
    }

    public void forEach(Visitor visitor) {
        ElementIterator iterator = elements();
        while (iterator.next()) {
            if (!isExpired(iterator.time())) {
                visitor.field(iterator.element(), iterator.value());
            }
        }
    }

    /// Performs one HSCAN step. A field that exists throughout the scan is visited at least once.
    ///
    /// @return the next cursor, or 0 when the scan is complete
    public long scan(long cursor, Visitor visitor) {
        if (isListpack()) {
            forEach(visitor);
            return 0;
        }
        return table().scan(cursor, record -> {
            if (isLive(record)) {
                visit(record, visitor);
            }
        });
    }

    private boolean isLive(int record) {
        return !isExpired(ElementRecord.time(memory, memory.at(record)));
    }

    private void visit(int record, Visitor visitor) {
        long at = memory.at(record);
        visitor.field(ElementRecord.element(memory, at), ElementRecord.value(memory, at));
    }

    /// Returns a sampler that passes one uniformly random unexpired field to a visitor per call. At least one such
    /// field must exist. Valid until the hash changes.
    public Consumer<Visitor> sampler(RandomGenerator random) {
        if (isListpack()) {
            Listpack listpack = listpack();
            int expiredCount = (int) expiredCount(); // expired fields come first in the listpack
            return visitor -> {
                int at = listpack.at(
                        stride() * (expiredCount + random.nextInt(listpack.size() / stride() - expiredCount)));
                visitor.field(listpack.bytes(at), listpack.bytes(listpack.next(at)));
            };
        }
        RandomFieldSampler sampler = new RandomFieldSampler(table(), this::isLive, random);
        return visitor -> visit(sampler.next(), visitor);
    }

    /// Copies all fields with their TTLs, including expired ones, so that master and replicas make identical copies.
    @Override
    public HashValue copy() {
        if (isListpack()) {
            int root = hasTtls()
                    ? new ExpiringFields(this).copyListpack()
                    : listpack().copy().reference();
            return new HashValue(parts, encoding(), root, Holder.DETACHED);
        }
        HashValue empty = new HashValue(parts, Encoding.HASH, LinearHashTable.create(memory), Holder.DETACHED);
        return hasTtls()
                ? fillOrDiscard(empty, new ExpiringFields(this)::copyTableTo)
                : fillOrDiscard(empty, copy -> copy.table().copyAll(table()));
    }

    @Override
    public long bytes(int samples) {
        if (hasTtls()) {
            return new ExpiringFields(this).bytes(samples);
        }
        return isListpack() ? memory.sizeOf(root()) : table().bytes(samples);
    }

    @Override
    public boolean freeIncrementally() {
        if (hasTtls()) {
            return new ExpiringFields(this).freeIncrementally(STEP_SIZE);
        }
        if (isListpack()) {
            listpack().free();
            return true;
        }
        return table().freeIncrementally(STEP_SIZE);
    }

    @Override
    public boolean isLarge() {
        return !isListpack();
    }

    @Override
    public long compact(long from) {
        if (hasTtls()) {
            return new ExpiringFields(this).compact(from, STEP_SIZE);
        }
        if (isListpack()) {
            updateRoot(Encoding.SHORT_HASH, listpack().compact());
            return 0;
        }
        ElementTable table = table();
        updateRoot(Encoding.HASH, table.compactRoot());
        return table.compact((int) from, STEP_SIZE, record -> memory.isSparse(record) ? memory.move(record) : record);
    }
}
