package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.DataReader;
import io.redisreplicaset.datanode.structure.CountedBTree;
import io.redisreplicaset.datanode.structure.ListpackReader;
import io.redisreplicaset.datanode.structure.TableIterator;
import io.redisreplicaset.datanode.structure.TreeIterator;
import io.redisreplicaset.datanode.text.DecimalText;

/// Iterates over a collection's elements in live or snapshot data, which must not change meanwhile. Starts before the
/// first element. Lists are in list order, other types in storage order.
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
            case SET, HASH -> new Records(data, root);
            case SHORT_EXPIRING_HASH -> new ListpackElements(data, ExpiringFields.of(data, root), 3);
            case EXPIRING_HASH -> new Records(data, ExpiringFields.of(data, root));
            case SORTED_SET -> new Records(data, data.getInt(data.at(root)));
            case STREAM -> throw new IllegalArgumentException("a stream has entries: see StreamReader");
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
            listpacks.next(); // a list is never empty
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
        private final TableIterator records;
        private long record;

        Records(DataReader data, int table) {
            this.data = data;
            this.records = new TableIterator(data, table);
        }

        @Override
        public long size() {
            return records.size();
        }

        @Override
        public boolean next() {
            int next = records.next();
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
