package io.redisreplicaset.datanode.command.notify;

import io.redisreplicaset.datanode.command.client.KeyBytes;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Records which clients have read each key since it last changed, for client-side caching.
///
/// The table is on the heap, so it has a byte limit in addition to `tracking-table-max-keys`. When it is full, the
/// oldest key is removed and its readers get an invalidation.
final class TrackingTable {
    /// The estimated heap overhead of one tracked key, in addition to the bytes of its name.
    private static final int KEY_BYTES = 160;

    private final Map<KeyBytes, long[]> readers = new LinkedHashMap<>();
    private final long maxBytes;
    private long maxKeys = Long.MAX_VALUE;
    private long takenBytes;
    private long items;

    /// A key and the ids of the clients that have read it.
    @SuppressWarnings("ArrayRecordComponent") // the array field is safe, because equals() is never called
    record Read(KeyBytes key, long[] readers) {}

    TrackingTable(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    void maxKeys(long keys) {
        maxKeys = keys;
    }

    void add(KeyBytes key, long reader) {
        long[] before = readers.get(key);
        if (before == null) {
            readers.put(key, new long[] {reader});
            takenBytes += KEY_BYTES + key.bytes().length;
            items++;
            return;
        }
        int place = Arrays.binarySearch(before, reader);
        if (place < 0) {
            readers.put(key, with(before, -place - 1, reader));
            takenBytes += Long.BYTES;
            items++;
        }
    }

    private static long[] with(long[] sorted, int at, long added) {
        long[] after = new long[sorted.length + 1];
        System.arraycopy(sorted, 0, after, 0, at);
        after[at] = added;
        System.arraycopy(sorted, at, after, at + 1, sorted.length - at);
        return after;
    }

    /// Removes a key from the tracking table.
    ///
    /// @return the ids of the clients that read it, or null if it was not tracked
    long @Nullable [] remove(KeyBytes key) {
        long[] gone = readers.remove(key);
        if (gone != null) {
            forget(key, gone);
        }
        return gone;
    }

    private void forget(KeyBytes key, long[] gone) {
        takenBytes -= KEY_BYTES + key.bytes().length + (gone.length - 1L) * Long.BYTES;
        items -= gone.length;
    }

    /// Removes the oldest key from the tracking table if the table has too many keys or uses too much memory.
    ///
    /// @return that key and the clients that read it; null if the table is within its limits
    @Nullable
    Read removeSurplus() {
        if (readers.size() <= maxKeys && takenBytes <= maxBytes) {
            return null;
        }
        Map.Entry<KeyBytes, long[]> first = readers.entrySet().iterator().next();
        Read read = new Read(first.getKey(), first.getValue());
        readers.remove(read.key);
        forget(read.key, read.readers);
        return read;
    }

    void clear() {
        readers.clear();
        takenBytes = 0;
        items = 0;
    }

    int size() {
        return readers.size();
    }

    /// The number of (key, client) pairs in the tracking table. A key that three clients have read counts three times.
    long items() {
        return items;
    }
}
