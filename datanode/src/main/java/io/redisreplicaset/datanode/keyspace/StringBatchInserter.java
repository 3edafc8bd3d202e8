package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.text.DecimalText;
import io.redisreplicaset.datanode.value.Encoding;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Inserts string keys in batches. Records are written at once but added to the hash table together, so that the cache
/// misses overlap. In a large table, those are half the cost of an insert.
public final class StringBatchInserter {
    /// The maximum batch size.
    public static final int MAX_BATCH = 32;

    private final Database database;
    private final Memory memory;
    private final Records records;
    private final AccessClock access;
    private final StoredKey last;
    private final int[] made = new int[MAX_BATCH];
    private final int[] hashes = new int[MAX_BATCH];
    private final int[] fetched = new int[MAX_BATCH];
    private final int[] keyEnds = new int[MAX_BATCH + 1];
    private byte[] keys = new byte[MAX_BATCH * 32];
    private int count;
    private int entered;

    StringBatchInserter(Database database, Memory memory, Records records, AccessClock access) {
        this.database = database;
        this.memory = memory;
        this.records = records;
        this.access = access;
        this.last = new StoredKey(memory);
    }

    public boolean isFull() {
        return count == MAX_BATCH;
    }

    /// Adds a string key to the batch. A canonical decimal integer is stored with the `int` encoding.
    ///
    /// @param expireAt the expiry time, or [StoredKey#NO_EXPIRY]
    public void add(byte[] key, int offset, int length, byte[] value, int valueOffset, int valueLength, long expireAt) {
        if (DecimalText.isLong(value, valueOffset, valueLength)) {
            add(key, offset, length, DecimalText.parse(value, valueOffset, valueLength), expireAt);
            return;
        }
        Encoding encoding = Encoding.ofBytes(valueLength);
        int record = records.make(access.ofNewKey(), length, encoding, valueLength, valueLength, expireAt);
        memory.copyIn(value, valueOffset, records.valueAt(record), valueLength);
        add(key, offset, length, record);
    }

    public void add(byte[] key, int offset, int length, long number, long expireAt) {
        int record = records.make(access.ofNewKey(), length, Encoding.INT, Long.BYTES, Long.BYTES, expireAt);
        memory.putLong(records.valueAt(record), number);
        add(key, offset, length, record);
    }

    private void add(byte[] key, int offset, int length, int record) {
        memory.copyIn(key, offset, records.keyAt(record), length);
        int from = keyEnds[count];
        if (keys.length < from + length) {
            keys = Arrays.copyOf(keys, Math.max(from + length, keys.length * 2));
        }
        System.arraycopy(key, offset, keys, from, length);
        made[count] = record;
        hashes[count] = database.hash(key, offset, length);
        keyEnds[++count] = from + length;
    }

    /// Sets the LRU/LFU data of the last key added: see [Database#restoreAccessStats].
    public void setLastAccessStats(long idleSeconds, int frequency) {
        database.restoreAccessStats(last.of(made[count - 1]), idleSeconds, frequency);
    }

    /// Inserts the batch into the hash table, overwriting existing keys.
    ///
    /// @return a copy of the name of the first key that already existed; null if none did
    public byte @Nullable [] flush() {
        byte[] again = null;
        database.prefetch(hashes, count, fetched);
        for (; entered < count; entered++) {
            int from = keyEnds[entered];
            int to = keyEnds[entered + 1];
            if (database.insert(made[entered], hashes[entered], keys, from, to - from) && again == null) {
                again = Arrays.copyOfRange(keys, from, to);
            }
        }
        clear();
        return again;
    }

    /// Abandons the batch, and frees the keys that are not in the database yet.
    public void discard() {
        for (StoredKey key = new StoredKey(memory); entered < count; entered++) {
            records.free(key.of(made[entered]));
        }
        clear();
    }

    private void clear() {
        count = 0;
        entered = 0;
    }
}
