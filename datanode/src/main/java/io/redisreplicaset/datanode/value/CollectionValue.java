package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.structure.Listpack;
import java.util.function.Consumer;

/// A Redis list, set, hash, sorted set or stream, or a value of an [ExtendedType]. The object is a short-lived view of
/// off-heap data, which a command creates to access a key.
///
/// Small collections use a compact encoding such as a listpack. They convert to a hash table or tree as they grow.
/// Only lists convert back. When the value moves in memory, the [Holder] callback updates the key's pointer to it.
public abstract sealed class CollectionValue
        permits ExtendedValue, HashValue, ListValue, SetValue, SortedSetValue, StreamValue {
    /// Notified when a value changes its encoding or moves in off-heap memory, so that its keyspace entry can be
    /// updated.
    @FunctionalInterface
    public interface Holder {
        /// The no-op callback for a value that is not yet stored under a key.
        Holder DETACHED = (_, _) -> {};

        void rootChanged(Encoding encoding, int root);
    }

    /// The estimated fixed overhead of a collection stored as a hash table or tree. Each element adds `ELEMENT_BYTES`.
    private static final int LARGE_VALUE_BYTES = 4096;

    private static final int ELEMENT_BYTES = 64;

    /// The number of hash buckets or tree leaves to defragment or free per incremental step. A step takes about 10
    /// microseconds.
    static final int STEP_SIZE = 32;

    final ValueParts parts;
    final Memory memory;
    private final Holder holder;
    private Encoding encoding;
    private int root;

    CollectionValue(ValueParts parts, Encoding encoding, int root, Holder holder) {
        this.parts = parts;
        this.memory = parts.memory();
        this.encoding = encoding;
        this.root = root;
        this.holder = holder;
    }

    /// Creates a view of an off-heap collection, from the encoding and memory reference stored with its key.
    public static CollectionValue of(ValueParts parts, Encoding encoding, int root, Holder holder) {
        return switch (encoding) {
            case SHORT_LIST, LIST -> new ListValue(parts, encoding, root, holder);
            case NUMBER_SET, SHORT_SET, SET -> new SetValue(parts, encoding, root, holder);
            case SHORT_HASH, HASH, SHORT_EXPIRING_HASH, EXPIRING_HASH -> new HashValue(parts, encoding, root, holder);
            case SHORT_SORTED_SET, SORTED_SET -> new SortedSetValue(parts, encoding, root, holder);
            case STREAM -> new StreamValue(parts, encoding, root, holder);
            case EXTENDED -> ExtendedTypes.ofValue(parts.memory(), root).open(parts, root, holder);
            case INT, EMBSTR, RAW -> throw new IllegalArgumentException("a string has no elements");
        };
    }

    /// Returns the reference of the value's hash table, or 0 if its encoding has none.
    public static int tableOf(Memory memory, Encoding encoding, int root) {
        return switch (encoding) {
            case SET, HASH -> root;
            case EXPIRING_HASH -> ExpiringFields.of(memory, root);
            case SORTED_SET -> SortedSetValue.tableOf(memory, root);
            case INT, EMBSTR, RAW, SHORT_LIST, LIST, STREAM, EXTENDED -> 0;
            case NUMBER_SET, SHORT_SET, SHORT_HASH, SHORT_EXPIRING_HASH, SHORT_SORTED_SET -> 0;
        };
    }

    public final Encoding encoding() {
        return encoding;
    }

    /// The off-heap reference that is stored with the key: to the value's listpack or intset, or to the header of a
    /// larger structure.
    public final int root() {
        return root;
    }

    final void updateRoot(Encoding nowEncoding, int nowRoot) {
        if (nowEncoding != encoding || nowRoot != root) {
            encoding = nowEncoding;
            root = nowRoot;
            holder.rootChanged(nowEncoding, nowRoot);
        }
    }

    /// Reserves the memory needed to convert a listpack to a hash table or tree. Returns false if there is not
    /// enough. The value then stays a listpack, beyond its usual size limit, until memory is available.
    final boolean reserveForConversion(Listpack listpack) {
        return memory.prepare(LARGE_VALUE_BYTES + 2L * listpack.length() + (long) listpack.size() * ELEMENT_BYTES);
    }

    /// The number of elements, hash fields or stream entries.
    public abstract long size();

    /// Returns an iterator over all elements. The value must not change meanwhile.
    public final ElementIterator elements() {
        return ElementIterator.of(memory, encoding, root);
    }

    /// Returns a deep copy that is not yet stored under a key.
    ///
    /// @throws MemoryRefusedException if memory runs out; the partial copy is then freed
    public abstract CollectionValue copy();

    /// Fills a new value, and frees it if memory runs out.
    ///
    /// @param fill must [reserve][Memory#reserveForElement] memory before each insert, so that the value stays
    ///     consistent enough to be freed
    static <V extends CollectionValue> V fillOrDiscard(V value, Consumer<V> fill) {
        try {
            fill.accept(value);
            return value;
        } catch (MemoryRefusedException refused) {
            value.discard();
            throw refused;
        }
    }

    /// The memory usage in bytes. For large values it is estimated from `samples` elements.
    public abstract long bytes(int samples);

    /// Frees the value, or the next part of a large one. No other operation is allowed once this has started.
    ///
    /// @return whether it is completely freed
    public abstract boolean freeIncrementally();

    /// Reserves memory for one more element. Call it before adding the element, unless the command has already
    /// reserved that memory. See [Memory#reserveForElement].
    public final void reserveElementBytes(long elementBytes) {
        memory.reserveForElement(elementBytes);
    }

    /// Frees the whole value synchronously. For values that are not stored under a key.
    public final void discard() {
        while (!freeIncrementally()) {
            // Each call frees only part of a large value, so repeat until all is freed.
        }
    }

    /// Performs one defragmentation step.
    ///
    /// @param from 0, then the result of the previous call
    /// @return the cursor for the next step, or 0 when done
    public abstract long compact(long from);

    /// Whether the value is large enough to be defragmented and freed incrementally.
    public abstract boolean isLarge();
}
