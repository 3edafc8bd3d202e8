package io.redisreplicaset.datanode.keyspace;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.Table;
import io.redisreplicaset.datanode.value.Compound;
import io.redisreplicaset.datanode.value.Encoding;
import io.redisreplicaset.datanode.value.StreamValue;

/// Keys that will be asked for soon, named by their places in one buffer. What leads to their values is fetched into
/// the processor's cache a step at a time for all of them, so that the waits for the memory overlap. Nothing but speed
/// depends on it.
///
/// ```
///     bucket -> record -> root of the value -+-> bucket -> record of an element
///                                            '-> last row of a stream
/// ```
public final class Prefetch {
    /// Keys beyond so many are passed over.
    private static final int MOST = 64;

    private static final int NO_ELEMENT = -1;

    private final Memory memory;
    private final StoredKey met;

    private final int[] keyOffsets = new int[MOST];
    private final int[] keyLengths = new int[MOST];
    private final int[] elementOffsets = new int[MOST];
    private final int[] elementLengths = new int[MOST];
    private int count;

    private final int[] hashes = new int[MOST];
    private final int[] records = new int[MOST];
    private final int[] pieces = new int[MOST];

    public Prefetch(Memory memory) {
        this.memory = memory;
        this.met = new StoredKey(memory);
    }

    public int size() {
        return count;
    }

    public void add(int offset, int length) {
        add(offset, length, NO_ELEMENT, 0);
    }

    /// A key with the field or member that will be looked for in its value.
    public void add(int offset, int length, int elementOffset, int elementLength) {
        if (count < MOST) {
            keyOffsets[count] = offset;
            keyLengths[count] = length;
            elementOffsets[count] = elementOffset;
            elementLengths[count++] = elementLength;
        }
    }

    /// Fetches all that was added, and forgets it. One key alone has nothing to overlap with.
    public void run(Database database, byte[] buffer) {
        if (count > 1) {
            for (int i = 0; i < count; i++) {
                hashes[i] = database.hash(buffer, keyOffsets[i], keyLengths[i]);
            }
            database.fetch(hashes, count, records);
            if (fetchRoots()) {
                fetchElements(database, buffer);
                fetchStreams();
            }
        }
        count = 0;
    }

    /// @return whether any value has many elements
    private boolean fetchRoots() {
        int roots = 0;
        for (int i = 0; i < count; i++) {
            if (records[i] != 0 && met.of(records[i]).isCompound()) {
                pieces[roots++] = met.root();
            }
        }
        memory.touchWhole(pieces, 0, roots);
        return roots > 0;
    }

    private void fetchElements(Database database, byte[] buffer) {
        int tables = 0;
        for (int i = 0; i < count; i++) {
            if (records[i] == 0
                    || elementOffsets[i] == NO_ELEMENT
                    || !met.of(records[i]).isCompound()) {
                continue;
            }
            pieces[tables] = Compound.tableOf(memory, met.encoding(), met.root());
            if (pieces[tables] != 0) {
                hashes[tables++] = database.hash(buffer, elementOffsets[i], elementLengths[i]);
            }
        }
        if (tables > 0) {
            Table.fetch(memory, pieces, hashes, tables);
        }
    }

    private void fetchStreams() {
        int streams = 0;
        for (int i = 0; i < count; i++) {
            if (records[i] != 0 && met.of(records[i]).encoding() == Encoding.STREAM) {
                pieces[streams++] = met.root();
            }
        }
        if (streams > 0) {
            StreamValue.fetchEnds(memory, pieces, streams);
        }
    }
}
