package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.structure.CountedBTree;
import io.redisreplicaset.datanode.structure.ListpackReader;
import io.redisreplicaset.datanode.structure.TableIterator;
import io.redisreplicaset.datanode.structure.TreeIterator;
import io.redisreplicaset.datanode.text.DecimalText;
import java.util.function.IntSupplier;

/// Iterates over a collection's elements in live or snapshot data, which must not change meanwhile. Starts before the
/// first element. Lists are in list order, sorted sets in score order, and hash fields with a TTL in expiry order.
///
/// Snapshots use this order, so a load fills every B+ tree leaf and needs no more memory than the saved value had.
public abstract class ElementIterator {
    private ElementIterator() {}

    /// Creates the iterator for a collection of the given encoding.
    ///
    /// @param root the value's off-heap reference, as stored with its key
    public static ElementIterator of(DataReader data, Encoding encoding, int root) {
        return switch (encoding) {
            case SHORT_LIST, SHORT_SET -> new ListpackElements(data, root, 1);
            case SHORT_HASH, SHORT_SORTED_SET -> new ListpackElements(data, root, 2);
            case LIST -> new ListElements(data, root);
            case NUMBER_SET -> new IntsetElements(data, root);
            case SET, HASH -> Records.ofTable(data, root);
            case SHORT_EXPIRING_HASH -> new ListpackElements(data, ExpiringFields.of(data, root), 3);
            case EXPIRING_HASH -> Records.ofExpiringHash(data, root);
            case SORTED_SET -> Records.ofTree(data, SortedSetValue.treeOf(data, root));
            case STREAM -> throw new IllegalArgumentException("a stream has entries: see StreamReader");
            case EXTENDED -> throw new IllegalArgumentException("an extended value has fields: see ExtendedType");
            case INT, EMBSTR, RAW -> throw new IllegalArgumentException("a string has no elements");
        };
    }

    /// The total number of elements, or of fields in a hash.
    public abstract long size();

    /// Advances to the next element.
    ///
    /// @return false if there is none
    public abstract boolean next();

    public final byte[] element() {
        return storedElement().bytes();
    }

    /// A zero-copy view of [#element].
    public abstract StoredBytes storedElement();

    /// The value of the current hash field.
    public final byte[] value() {
        return storedValue().bytes();
    }

    /// A zero-copy view of [#value].
    public StoredBytes storedValue() {
        throw new IllegalStateException("only a hash has values");
    }

    /// The current hash field's expiry as Unix time in milliseconds, or 0 if it has no TTL.
    public long time() {
        return HashValue.NO_TTL;
    }

    /// The score of the current sorted set member.
    public double score() {
        throw new IllegalStateException("only a sorted set has scores");
    }

    private static final class ListpackElements extends ElementIterator {
        private final ListpackReader container;
        private final int stride;
        private int at;

        ListpackElements(DataReader data, int root, int stride) {
            this.container = new ListpackReader(data, root);
            this.stride = stride;
        }

        @Override
        public long size() {
            return container.size() / stride;
        }

        @Override
        public boolean next() {
            int next = at == 0 ? container.first() : container.next(at);
            for (int i = 1; i < stride && at != 0 && next != 0; i++) {
                next = container.next(next);
            }
            at = next;
            return next != 0;
        }

        @Override
        public StoredBytes storedElement() {
            return StoredBytes.of(container, at);
        }

        @Override
        public StoredBytes storedValue() {
            return StoredBytes.of(container, container.next(at));
        }

        @Override
        public long time() {
            return stride == 3 ? container.number(container.next(container.next(at))) : HashValue.NO_TTL;
        }

        @Override
        public double score() {
            return PackedScore.read(container, container.next(at));
        }
    }

    private static final class ListElements extends ElementIterator {
        private final DataReader data;
        private final TreeIterator listpacks;
        private ListpackReader container;
        private int at;

        ListElements(DataReader data, int root) {
            this.data = data;
            this.listpacks = CountedBTree.iterator(data, root);
            listpacks.next(); // always succeeds, because a stored list is never empty
            this.container = new ListpackReader(data, listpacks.record(), listpacks.number());
        }

        @Override
        public long size() {
            return listpacks.size();
        }

        @Override
        public boolean next() {
            at = at == 0 ? container.first() : container.next(at);
            if (at == 0 && listpacks.next()) {
                container = new ListpackReader(data, listpacks.record(), listpacks.number());
                at = container.first();
            }
            return at != 0;
        }

        @Override
        public StoredBytes storedElement() {
            return StoredBytes.of(container, at);
        }
    }

    private static final class IntsetElements extends ElementIterator {
        private final DataReader data;
        private final long container;
        private int index = -1;

        IntsetElements(DataReader data, int root) {
            this.data = data;
            this.container = data.at(root);
        }

        @Override
        public long size() {
            return Intset.size(data, container);
        }

        @Override
        public boolean next() {
            return ++index < size();
        }

        @Override
        public StoredBytes storedElement() {
            return new StoredBytes.OnHeap(DecimalText.bytes(Intset.at(data, container, index)));
        }
    }

    private static final class Records extends ElementIterator {
        private final DataReader data;
        private final long size;
        private final IntSupplier references;
        private long visited;
        private long record;

        /// @param references supplies the reference of each element in turn; called at most `size` times
        private Records(DataReader data, long size, IntSupplier references) {
            this.data = data;
            this.size = size;
            this.references = references;
        }

        static Records ofTable(DataReader data, int table) {
            TableIterator records = new TableIterator(data, table);
            return new Records(data, records.size(), records::next);
        }

        static Records ofTree(DataReader data, int tree) {
            TreeIterator entries = CountedBTree.iterator(data, tree);
            return new Records(data, entries.size(), entries::nextRecord);
        }

        static Records ofExpiringHash(DataReader data, int root) {
            int tree = ExpiringFields.treeOf(data, root);
            if (tree == 0) {
                return ofTable(data, ExpiringFields.of(data, root));
            }
            TreeIterator withTtl = CountedBTree.iterator(data, tree);
            TableIterator all = new TableIterator(data, ExpiringFields.of(data, root));
            return new Records(data, all.size(), () -> withTtl.next() ? withTtl.record() : nextWithoutTtl(data, all));
        }

        private static int nextWithoutTtl(DataReader data, TableIterator fields) {
            int field = fields.next();
            while (field != 0 && ElementRecord.time(data, data.at(field)) != HashValue.NO_TTL) {
                field = fields.next();
            }
            return field;
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public boolean next() {
            int next = visited++ < size ? references.getAsInt() : 0;
            record = data.at(next);
            return next != 0;
        }

        @Override
        public StoredBytes storedElement() {
            return ElementRecord.storedElement(data, record);
        }

        @Override
        public StoredBytes storedValue() {
            return ElementRecord.storedValue(data, record);
        }

        @Override
        public long time() {
            return ElementRecord.time(data, record);
        }

        @Override
        public double score() {
            return Double.longBitsToDouble(data.getLong(ElementRecord.valueAt(data, record)));
        }
    }
}
