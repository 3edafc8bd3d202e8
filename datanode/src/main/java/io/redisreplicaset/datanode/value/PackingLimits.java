package io.redisreplicaset.datanode.value;

/// Up to where values of many elements are packed into one row. The settings of Redis, which may change at any time:
/// a value follows at its next change.
public final class PackingLimits {
    /// What `list-max-listpack-size` means where it is negative: so many bytes a row.
    private static final int LEAST_ROW_BYTES = 4096;

    /// For a row that is bounded by the number of its elements.
    private static final int MOST_ROW_BYTES = 8192;

    /// Whatever the settings say: a row of a hash or a stream passes the heap whole, in a snapshot for example.
    private static final long MOST_WHOLE_ROW_BYTES = 1 << 20;

    private long hashFields = 512;
    private long hashBytes = 64;
    private long numbersOfSet = 512;
    private long sortedSetMembers = 128;
    private long sortedSetBytes = 64;
    private long listRow = -2;
    private long aloneBytes = Long.MAX_VALUE;
    private long streamEntries = 100;
    private long streamBytes = 4096;

    /// @param entries `hash-max-listpack-entries`
    /// @param bytes `hash-max-listpack-value`
    public void hashes(long entries, long bytes) {
        hashFields = entries;
        hashBytes = bytes;
    }

    /// @param entries `set-max-intset-entries`
    public void sets(long entries) {
        numbersOfSet = entries;
    }

    /// @param entries `zset-max-listpack-entries`
    /// @param bytes `zset-max-listpack-value`
    public void sortedSets(long entries, long bytes) {
        sortedSetMembers = entries;
        sortedSetBytes = bytes;
    }

    /// @param size `list-max-listpack-size`
    public void lists(long size) {
        listRow = size;
    }

    /// An element of a list that has so many bytes joins no row of others: DEBUG QUICKLIST-PACKED-THRESHOLD.
    ///
    /// @param bytes 0 for the default, where only the length of the row counts
    public void aloneInList(long bytes) {
        aloneBytes = bytes == 0 ? Long.MAX_VALUE : bytes;
    }

    boolean isAloneInList(int bytes) {
        return bytes >= aloneBytes;
    }

    /// @param entries `stream-node-max-entries`: 0 for any number
    /// @param bytes `stream-node-max-bytes`: 0 for as many as a row can have
    public void streams(long entries, long bytes) {
        streamEntries = entries;
        streamBytes = bytes == 0 ? MOST_WHOLE_ROW_BYTES : Math.min(bytes, MOST_WHOLE_ROW_BYTES);
    }

    /// Entries of a stream that a row takes.
    public long streamEntries() {
        return streamEntries;
    }

    /// @param rowBytes of the row with what is added
    boolean packsHash(long fields, long rowBytes) {
        return fields <= hashFields && rowBytes <= MOST_WHOLE_ROW_BYTES;
    }

    boolean packsInHash(int bytes) {
        return bytes <= hashBytes;
    }

    boolean packsNumbers(long members) {
        return members <= numbersOfSet;
    }

    boolean packsSortedSet(long members) {
        return members <= sortedSetMembers;
    }

    boolean packsInSortedSet(int bytes) {
        return bytes <= sortedSetBytes;
    }

    /// Whether a row of a list may hold so much. One element always has a place.
    boolean packsInList(long elements, long bytes) {
        if (listRow < 0) {
            return bytes <= (long) LEAST_ROW_BYTES << Math.min(-listRow - 1, 4);
        }
        return elements <= Math.max(1, listRow) && bytes <= MOST_ROW_BYTES;
    }

    /// Whether a row of a stream that has so many entries takes another one, after which it would have so many bytes.
    boolean packsInStream(long entries, long bytes) {
        return bytes < streamBytes && (streamEntries == 0 || entries < streamEntries);
    }
}
