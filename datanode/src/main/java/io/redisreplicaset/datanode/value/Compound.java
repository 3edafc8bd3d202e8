package io.redisreplicaset.datanode.value;

import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.structure.Packed;

/// A value of many elements. A command makes one for the key that holds it, and drops it.
///
/// Small ones are a packed row, larger ones have an index; a value goes from the one form to the other as it grows,
/// and never back. What a change moves, the key's record follows ([Holder]).
public abstract sealed class Compound permits HashValue, ListValue, SetValue, SortedSetValue, StreamValue {
    /// Has to know how a value is kept now, and where: the record of its key.
    @FunctionalInterface
    public interface Holder {
        /// A value that no key has yet.
        Holder NOBODY = (_, _) -> {};

        void holds(Encoding encoding, int root);
    }

    /// What a large value takes when it is empty, and each element beside its own bytes.
    private static final int LARGE_VALUE_BYTES = 4096;

    private static final int ELEMENT_BYTES = 64;

    /// Buckets or leaves that are moved or freed in one go: some ten microseconds.
    static final int A_SLICE = 32;

    final ValueParts parts;
    final Memory memory;
    private final Holder holder;
    private Encoding encoding;
    private int root;

    Compound(ValueParts parts, Encoding encoding, int root, Holder holder) {
        this.parts = parts;
        this.memory = parts.memory();
        this.encoding = encoding;
        this.root = root;
        this.holder = holder;
    }

    /// The value that a key's record tells of.
    public static Compound of(ValueParts parts, Encoding encoding, int root, Holder holder) {
        return switch (encoding) {
            case SHORT_LIST, LIST -> new ListValue(parts, encoding, root, holder);
            case NUMBER_SET, SHORT_SET, SET -> new SetValue(parts, encoding, root, holder);
            case SHORT_HASH, HASH, SHORT_EXPIRING_HASH, EXPIRING_HASH -> new HashValue(parts, encoding, root, holder);
            case SHORT_SORTED_SET, SORTED_SET -> new SortedSetValue(parts, encoding, root, holder);
            case STREAM -> new StreamValue(parts, encoding, root, holder);
            case INT, EMBSTR, RAW -> throw new IllegalArgumentException("a string has no elements");
        };
    }

    /// The table in which a value finds its fields or members, 0 where it has none.
    public static int tableOf(Memory memory, Encoding encoding, int root) {
        return switch (encoding) {
            case SET, HASH -> root;
            case EXPIRING_HASH -> ExpiringFields.of(memory, root);
            case SORTED_SET -> SortedSetValue.tableOf(memory, root);
            case INT, EMBSTR, RAW, SHORT_LIST, LIST, STREAM -> 0;
            case NUMBER_SET, SHORT_SET, SHORT_HASH, SHORT_EXPIRING_HASH, SHORT_SORTED_SET -> 0;
        };
    }

    public final Encoding encoding() {
        return encoding;
    }

    /// The piece that leads to all others.
    public final int root() {
        return root;
    }

    final void lies(Encoding nowEncoding, int nowRoot) {
        if (nowEncoding != encoding || nowRoot != root) {
            encoding = nowEncoding;
            root = nowRoot;
            holder.holds(nowEncoding, nowRoot);
        }
    }

    /// Where there is no memory for an index, a row grows longer until there is.
    final boolean hasRoomToUnpack(Packed row) {
        return memory.prepare(LARGE_VALUE_BYTES + 2L * row.length() + (long) row.size() * ELEMENT_BYTES);
    }

    /// How many elements it has; of a hash, its fields; of a stream, its entries.
    public abstract long size();

    /// A walk over all elements, while nothing is changed.
    public final ElementWalk elements() {
        return ElementWalk.of(memory, encoding, root);
    }

    /// A value of its own with the same elements, which no key has.
    public abstract Compound copy();

    /// Bytes of memory, where there are many elements guessed from some of them.
    public abstract long bytes(int samples);

    /// Frees it, or a part of it where it is large. Nothing else may be done with it any more.
    ///
    /// @return whether it is gone
    public abstract boolean dismantle();

    /// To be called before an element is added that no command has prepared for: see [Memory#requireRoom].
    public final void requireRoom(long elementBytes) {
        memory.requireRoom(elementBytes);
    }

    /// Frees all of it at once: for a value that no key has got.
    public final void discard() {
        while (!dismantle()) {
            // a large value goes in slices
        }
    }

    /// Moves a part of it out of sparse parts of the memory.
    ///
    /// @param from 0, then what the last call returned
    /// @return where to go on, 0 when all is done
    public abstract long compact(long from);

    /// Whether it is so large that it is moved and freed in slices.
    public abstract boolean isLarge();
}
