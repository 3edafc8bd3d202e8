package io.redisreplicaset.datanode.value;

/// The size limits of the compact encodings, such as `hash-max-listpack-entries`. They may change at runtime, and apply
/// to a value at its next modification.
public final class EncodingLimits {
    /// The listpack size for `list-max-listpack-size -1`. Each lower value doubles it, down to -5.
    private static final int MIN_LIST_NODE_BYTES = 4096;

    /// The listpack byte limit when `list-max-listpack-size` is an element count.
    private static final int MAX_LIST_NODE_BYTES = 8192;

    /// A hard limit for hash, set and stream listpacks regardless of the settings, because they are copied to the
    /// heap in full, for example in a snapshot.
    private static final long MAX_LISTPACK_BYTES = 1 << 20;

    private long hashFields = 512;
    private long hashBytes = 64;
    private long numbersOfSet = 512;
    private long setMembers = 128;
    private long setBytes = 64;
    private long sortedSetMembers = 128;
    private long sortedSetBytes = 64;
    private long listNodeLimit = -2;
    private long aloneBytes = Long.MAX_VALUE;
    private long streamEntries = 100;
    private long streamBytes = 4096;

    /// Sets the limits up to which a hash is a listpack.
    ///
    /// @param entries `hash-max-listpack-entries`
    /// @param bytes `hash-max-listpack-value`
    public void hashes(long entries, long bytes) {
        hashFields = entries;
        hashBytes = bytes;
    }

    /// Sets the limits up to which a set is an intset or a listpack.
    ///
    /// @param numbers `set-max-intset-entries`
    /// @param entries `set-max-listpack-entries`
    /// @param bytes `set-max-listpack-value`
    public void sets(long numbers, long entries, long bytes) {
        numbersOfSet = numbers;
        setMembers = entries;
        setBytes = bytes;
    }

    /// Sets the limits up to which a sorted set is a listpack.
    ///
    /// @param entries `zset-max-listpack-entries`
    /// @param bytes `zset-max-listpack-value`
    public void sortedSets(long entries, long bytes) {
        sortedSetMembers = entries;
        sortedSetBytes = bytes;
    }

    /// Sets the size limit of each listpack in a list.
    ///
    /// @param size the value of `list-max-listpack-size`
    public void lists(long size) {
        listNodeLimit = size;
    }

    /// Sets DEBUG QUICKLIST-PACKED-THRESHOLD: a list element of at least this size is not added to a listpack with
    /// others.
    ///
    /// @param bytes 0 for the default, in which only the listpack's size limit applies
    public void aloneInList(long bytes) {
        aloneBytes = bytes == 0 ? Long.MAX_VALUE : bytes;
    }

    boolean isAloneInList(int bytes) {
        return bytes >= aloneBytes;
    }

    /// Sets the size limits of one stream node.
    ///
    /// @param entries `stream-node-max-entries`; 0 for no limit
    /// @param bytes `stream-node-max-bytes`; 0 for the hard limit of 1 MiB
    public void streams(long entries, long bytes) {
        streamEntries = entries;
        streamBytes = bytes == 0 ? MAX_LISTPACK_BYTES : Math.min(bytes, MAX_LISTPACK_BYTES);
    }

    /// The value of `stream-node-max-entries`.
    public long streamEntries() {
        return streamEntries;
    }

    /// Whether a hash is small enough to stay a listpack.
    ///
    /// @param listpackBytes the listpack's size, including the data being added
    boolean packsHash(long fields, long listpackBytes) {
        return fields <= hashFields && listpackBytes <= MAX_LISTPACK_BYTES;
    }

    boolean packsInHash(int bytes) {
        return bytes <= hashBytes;
    }

    boolean packsNumbers(long members) {
        return members <= numbersOfSet;
    }

    /// Whether a set is small enough to be a listpack.
    boolean packsSet(long members, int longestMemberBytes, long listpackBytes) {
        return members <= setMembers && longestMemberBytes <= setBytes && listpackBytes <= MAX_LISTPACK_BYTES;
    }

    boolean packsSortedSet(long members) {
        return members <= sortedSetMembers;
    }

    boolean packsInSortedSet(int bytes) {
        return bytes <= sortedSetBytes;
    }

    /// Whether a list's listpack may have this element count and size. A single element is always stored, whatever its
    /// size.
    boolean packsInList(long elements, long bytes) {
        if (listNodeLimit < 0) {
            return bytes <= (long) MIN_LIST_NODE_BYTES << Math.min(-listNodeLimit - 1, 4);
        }
        return elements <= Math.max(1, listNodeLimit) && bytes <= MAX_LIST_NODE_BYTES;
    }

    /// Whether a stream node that has `entries` entries may take another one, growing to `bytes` bytes.
    boolean packsInStream(long entries, long bytes) {
        return bytes < streamBytes && (streamEntries == 0 || entries < streamEntries);
    }
}
