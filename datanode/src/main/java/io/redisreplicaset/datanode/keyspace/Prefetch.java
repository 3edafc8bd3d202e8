package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.LinearHashTable;
import io.redisreplicaset.datanode.value.CollectionValue;
import io.redisreplicaset.datanode.value.Encoding;
import io.redisreplicaset.datanode.value.StreamValue;

/// Loads the keys of upcoming commands into the CPU cache. This affects only speed. Key names are passed as ranges of
/// one buffer.
///
/// A lookup follows the pointers shown below. Each step is done for all keys together, so that the CPU waits for their
/// cache misses in parallel.
///
/// ```
///     bucket -> record -> root of the value -+-> bucket -> record of an element
///                                            '-> last node of a stream
/// ```
public final class Prefetch {
    /// The maximum number of keys per batch; further keys are not prefetched.
    static final int MAX_KEYS = 64;

    private static final int NO_ELEMENT = -1;

    private final Memory memory;
    private final StoredKey view;

    private final int[] keyOffsets = new int[MAX_KEYS];
    private final int[] keyLengths = new int[MAX_KEYS];
    private final int[] elementOffsets = new int[MAX_KEYS];
    private final int[] elementLengths = new int[MAX_KEYS];
    private int count;

    private final int[] hashes = new int[MAX_KEYS];
    private final int[] records = new int[MAX_KEYS];
    private final int[] references = new int[MAX_KEYS];

    public Prefetch(Memory memory) {
        this.memory = memory;
        this.view = new StoredKey(memory);
    }

    public int size() {
        return count;
    }

    public void add(int offset, int length) {
        add(offset, length, NO_ELEMENT, 0);
    }

    /// Adds a key, and the field or member that the command will look up in it.
    public void add(int offset, int length, int elementOffset, int elementLength) {
        if (count < MAX_KEYS) {
            keyOffsets[count] = offset;
            keyLengths[count] = length;
            elementOffsets[count] = elementOffset;
            elementLengths[count++] = elementLength;
        }
    }

    /// Loads the collected keys into the CPU cache and clears the batch. A batch of one key is skipped, because the
    /// gain comes from loading several keys in parallel.
    public void run(Database database, byte[] buffer) {
        if (count > 1) {
            KeyHashCache cache = database.hashCache();
            cache.begin(buffer);
            for (int i = 0; i < count; i++) {
                hashes[i] = database.hash(buffer, keyOffsets[i], keyLengths[i]);
                cache.add(keyOffsets[i], keyLengths[i], hashes[i]);
            }
            database.prefetch(hashes, count, records);
            if (fetchRoots()) {
                fetchElements(database, buffer);
                fetchStreams();
            }
        }
        count = 0;
    }

    /// Prefetches the top-level allocation of each value that is a collection.
    ///
    /// @return whether any of the values is a collection
    private boolean fetchRoots() {
        int roots = 0;
        for (int i = 0; i < count; i++) {
            if (records[i] != 0 && view.of(records[i]).isCollection()) {
                references[roots++] = view.root();
            }
        }
        memory.prefetchFully(references, 0, roots);
        return roots > 0;
    }

    private void fetchElements(Database database, byte[] buffer) {
        int tables = 0;
        for (int i = 0; i < count; i++) {
            if (records[i] == 0
                    || elementOffsets[i] == NO_ELEMENT
                    || !view.of(records[i]).isCollection()) {
                continue;
            }
            references[tables] = CollectionValue.tableOf(memory, view.encoding(), view.root());
            if (references[tables] != 0) {
                hashes[tables++] = database.hash(buffer, elementOffsets[i], elementLengths[i]);
            }
        }
        if (tables > 0) {
            LinearHashTable.prefetch(memory, references, hashes, tables);
        }
    }

    private void fetchStreams() {
        int streams = 0;
        for (int i = 0; i < count; i++) {
            if (records[i] != 0 && view.of(records[i]).encoding() == Encoding.STREAM) {
                references[streams++] = view.root();
            }
        }
        if (streams > 0) {
            StreamValue.prefetchTails(memory, references, streams);
        }
    }
}
