package io.redisreplicaset.datanode.persistence.digest;

import io.redisreplicaset.datanode.keyspace.DatabaseReader;
import io.redisreplicaset.datanode.keyspace.KeyspaceReader;
import io.redisreplicaset.datanode.keyspace.StoredKey;
import io.redisreplicaset.datanode.persistence.digest.Hasher.Sum;
import io.redisreplicaset.datanode.persistence.rdb.KeyWriter;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.value.ElementIterator;
import io.redisreplicaset.datanode.value.GroupReader;
import io.redisreplicaset.datanode.value.HashValue;
import io.redisreplicaset.datanode.value.PendingEntry;
import io.redisreplicaset.datanode.value.StreamEntries;
import io.redisreplicaset.datanode.value.StreamReader;
import io.redisreplicaset.datanode.value.extended.FieldBytes;
import io.redisreplicaset.datanode.value.extended.FieldSink;
import io.redisreplicaset.datanode.value.extended.FieldSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Hashes the keys of a snapshot job instead of serializing them. Unlike DEBUG DIGEST it covers functions, consumer
/// groups and expiry times, and it can stop within a large collection.
///
/// The result depends on neither encodings nor the order of hash tables. It reads no clock: an expired key or field
/// counts until it is deleted, which happens at the same replication offset on every member.
public final class DigestWriter implements KeyWriter {
    /// Limits [#size] after a huge string, so that the job can add to it.
    private static final int MAX_SIZE = 1 << 30;

    private static final int FIELD_STEP_BYTES = 16 * 1024;

    private static final byte[] NO_OUTPUT = new byte[0];

    private final Hasher ofKey = new Hasher();
    private final Hasher ofElement = new Hasher();
    private final FieldSink fieldsOfKey = new FieldBytes(ofKey::addRaw);
    private final Sum data = new Sum();
    private final Sum expiries = new Sum();

    /// What remains of the current key, in order. Each call hashes one element, or returns false if none is left.
    private final Deque<BooleanSupplier> rest = new ArrayDeque<>();

    private byte[] name = NO_OUTPUT;
    private int database;
    private long keys;
    private long drainedBytes;

    /// The work of steps that hashed nothing, such as measuring a value. It counts as hashed, so that the job pauses.
    private long silentBytes;

    /// The result, once the job has completed.
    public Digest digest() {
        return new Digest(keys, data.hex(), expiries.hex());
    }

    /// Hashes all keys without a pause.
    public void addAll(KeyspaceReader keyspace) {
        for (int index = 0; index < keyspace.databases(); index++) {
            database = index;
            DatabaseReader reader = keyspace.database(index);
            for (StoredKey key = reader.next(); key != null; key = reader.next()) {
                entry(key);
                while (hasRest()) {
                    writeRest(MAX_SIZE);
                }
            }
        }
    }

    @Override
    public void library(byte[] source) {
        ofKey.add(source);
        ofKey.finishInto(data);
    }

    @Override
    public void database(int index, long size, long expiring) {
        database = index;
    }

    @Override
    public void entry(StoredKey key) {
        keys++;
        name = key.bytes();
        if (key.hasExpiry()) {
            addExpiry(key.expireAtMillis());
        }
        ofKey.add(database);
        ofKey.add(name);
        ofKey.add(key.hasExpiry() ? 1 : 0);
        switch (key.encoding()) {
            case INT, EMBSTR, RAW -> {
                ofKey.add('$');
                ofKey.add(key.string());
                ofKey.finishInto(data);
            }
            case SHORT_LIST, LIST -> beginList(key.elements());
            case NUMBER_SET, SHORT_SET, SET -> beginUnordered('s', key.elements(), _ -> {});
            case SHORT_SORTED_SET, SORTED_SET -> beginUnordered('z', key.elements(), this::addScore);
            case SHORT_HASH, HASH, SHORT_EXPIRING_HASH, EXPIRING_HASH ->
                beginUnordered('h', key.elements(), this::addFieldValue);
            case STREAM -> beginStream(key.stream());
            case EXTENDED -> beginExtended(key);
        }
    }

    /// Adds the expiry time of the current key, or of the field that [#ofElement] has just been given.
    private void addExpiry(long unixMillis) {
        ofElement.add(database);
        ofElement.add(name);
        ofElement.add(unixMillis);
        ofElement.finishInto(expiries);
    }

    private void beginList(ElementIterator elements) {
        ofKey.add('l');
        rest.add(whileTrue(elements::next, () -> ofKey.add(elements.storedElement())));
    }

    /// @param details adds what belongs to an element besides its name
    private void beginUnordered(char type, ElementIterator elements, Consumer<ElementIterator> details) {
        ofKey.add(type);
        Sum sum = new Sum();
        rest.add(whileTrue(elements::next, () -> {
            ofElement.add(elements.storedElement());
            details.accept(elements);
            ofElement.finishInto(sum);
            if (elements.time() != HashValue.NO_TTL) {
                ofElement.add(elements.storedElement());
                addExpiry(elements.time());
            }
        }));
        rest.add(once(() -> ofKey.add(sum)));
    }

    /// Adding 0.0 turns -0.0 into 0.0, which a listpack stores alike.
    private void addScore(ElementIterator member) {
        ofElement.add(Double.doubleToLongBits(member.score() + 0.0));
    }

    private void addFieldValue(ElementIterator field) {
        ofElement.add(field.storedValue());
        ofElement.add(field.time() == HashValue.NO_TTL ? 0 : 1);
    }

    /// Leaves out what reads change without being replicated: idle times, delivery counts and idle consumers.
    private void beginStream(StreamReader stream) {
        ofKey.add('x');
        ofKey.add(stream.lastId());
        ofKey.add(stream.length());
        StreamEntries entries = stream.entries();
        rest.add(whileTrue(entries::next, () -> {
            ofKey.add(entries.id());
            ofKey.add(entries.fields());
            entries.forEachStoredField((field, value) -> {
                ofKey.add(field);
                ofKey.add(value);
            });
        }));
        Iterator<GroupReader> groups = stream.groups();
        rest.add(whileTrue(groups::hasNext, () -> beginGroup(groups.next())));
    }

    private void beginGroup(GroupReader group) {
        ofKey.add(group.storedName());
        ofKey.add(group.lastId());
        ofKey.add(group.pendingCount());
        Iterator<PendingEntry> pending = group.pending();
        rest.addFirst(whileTrue(pending::hasNext, () -> {
            PendingEntry entry = pending.next();
            ofKey.add(entry.id());
            ofKey.add(entry.consumer().storedName());
        }));
    }

    private void beginExtended(StoredKey key) {
        ofKey.add('m');
        ofKey.add(Ascii.bytes(key.typeName()));
        FieldSource fields = key.extendedFields();
        rest.add(() -> {
            long before = hashedBytes();
            boolean isComplete = fields.writeNext(fieldsOfKey, FIELD_STEP_BYTES);
            if (!isComplete && hashedBytes() == before) {
                silentBytes += FIELD_STEP_BYTES;
            }
            return !isComplete;
        });
    }

    private static BooleanSupplier whileTrue(BooleanSupplier hasElement, Runnable hashElement) {
        return () -> {
            boolean exists = hasElement.getAsBoolean();
            if (exists) {
                hashElement.run();
            }
            return exists;
        };
    }

    private static BooleanSupplier once(Runnable step) {
        return () -> {
            step.run();
            return false;
        };
    }

    @Override
    public boolean hasRest() {
        return !rest.isEmpty();
    }

    @Override
    public void writeRest(int maxBytes) {
        long until = hashedBytes() + maxBytes;
        while (hasRest() && hashedBytes() < until) {
            if (!rest.getFirst().getAsBoolean()) {
                rest.removeFirst();
            }
        }
        if (!hasRest()) {
            ofKey.finishInto(data);
        }
    }

    @Override
    public void end() {}

    @Override
    public byte[] buffer() {
        return NO_OUTPUT;
    }

    /// The bytes hashed since [#drained], by which the job paces itself. They are not in [#buffer].
    @Override
    public int size() {
        return (int) Math.min(MAX_SIZE, hashedBytes() - drainedBytes);
    }

    @Override
    public void drained() {
        drainedBytes = hashedBytes();
    }

    private long hashedBytes() {
        return ofKey.hashedBytes() + ofElement.hashedBytes() + silentBytes;
    }
}
