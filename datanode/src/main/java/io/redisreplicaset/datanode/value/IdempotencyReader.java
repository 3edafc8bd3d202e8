package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.structure.SeekPredicate;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;

/// A read-only view of the state with which a stream detects repeated messages, in live or snapshot data.
///
/// ```
///     root:  header (see `IdempotencyHeader`) | long bytes of all ID records | int tree for each `Index`
/// ```
public class IdempotencyReader {
    static final int RECORD_BYTES = IdempotencyHeader.SIZE;
    static final int TREES = RECORD_BYTES + Long.BYTES;
    static final int SIZE = TREES + 3 * Integer.BYTES;

    private static final Comparator<IdempotentId> PRODUCER =
            Comparator.comparing(IdempotentId::producer, Arrays::compareUnsigned);
    private static final Comparator<IdempotentId> MESSAGE =
            Comparator.comparing(IdempotentId::message, Arrays::compareUnsigned);
    private static final Comparator<IdempotentId> ENTRY = Comparator.comparing(IdempotentId::entry);

    /// Finds a repeated message.
    static final Index BY_NAME = new Index(TREES, PRODUCER.thenComparing(MESSAGE));

    /// Finds a producer's oldest ID.
    static final Index BY_PRODUCER =
            new Index(TREES + Integer.BYTES, PRODUCER.thenComparing(ENTRY).thenComparing(MESSAGE));

    /// Finds the expired IDs.
    static final Index BY_AGE = new Index(TREES + 2 * Integer.BYTES, ENTRY.thenComparing(BY_NAME.order()));

    /// A tree of all IDs. The trees share the records.
    ///
    /// @param offset where the root stores the tree's reference
    record Index(int offset, Comparator<IdempotentId> order) {
        SeekPredicate seekTo(DataReader data, IdempotentId id) {
            return (_, record) -> order.compare(IdempotentId.read(data, record), id) < 0;
        }
    }

    private final DataReader data;
    final int root;

    IdempotencyReader(DataReader data, int root) {
        this.data = data;
        this.root = root;
    }

    public IdempotencyHeader header() {
        return IdempotencyHeader.read(data, data.at(root));
    }

    /// All stored IDs, including expired ones, grouped by producer.
    public Iterator<IdempotentId> ids() {
        int tree = data.getInt(data.at(root) + BY_PRODUCER.offset());
        return new RecordIterator<>(data, tree, record -> IdempotentId.read(data, record));
    }
}
