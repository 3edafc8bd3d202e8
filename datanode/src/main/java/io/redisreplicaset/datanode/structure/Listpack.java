package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.Memory;

/// A mutable off-heap listpack, byte-compatible with Redis. It stores small collections and parts of large lists and
/// streams, and is written to an RDB unchanged.
///
/// A change may move the listpack, so the caller must store its new [#reference]. Elements in front of the changed one
/// keep their offsets, and methods return the offset to continue from.
///
/// [#createForPrepend] leaves free space in front of the listpack. The caller must then also store the size of that
/// space, the [#gap].
public final class Listpack extends ListpackReader {
    private static final int EMPTY_BYTES = 7;

    /// While a snapshot runs, a listpack up to this size is copied to new memory when it changes. Changing it in
    /// place would trigger copy-on-write.
    private static final int MAX_COPY_BYTES = 2048;

    /// A shrinking listpack moves to a smaller allocation when it fills less than half of its current one, with
    /// this many bytes of tolerance.
    private static final int MAX_UNUSED = 32;

    private static final int MAX_SPARE = 1024;

    private final Memory memory;
    private int reference;

    public Listpack(Memory memory, int reference) {
        this(memory, reference, 0);
    }

    public Listpack(Memory memory, int reference, long gap) {
        super(memory, reference, gap);
        this.memory = memory;
        this.reference = reference;
    }

    /// Creates an empty listpack.
    public static Listpack create(Memory memory) {
        return create(memory, EMPTY_BYTES);
    }

    /// Creates an empty listpack that can grow to the given size without reallocation.
    public static Listpack create(Memory memory, int capacityBytes) {
        return empty(memory, memory.allocate(Math.max(EMPTY_BYTES, capacityBytes)), 0);
    }

    /// Creates an empty listpack with its free space in front. [#prepend] can then grow it to `capacityBytes`
    /// without moving elements.
    public static Listpack createForPrepend(Memory memory, int capacityBytes) {
        int allocation = memory.allocate(Math.max(EMPTY_BYTES, capacityBytes));
        return empty(memory, allocation, memory.sizeOf(allocation) - EMPTY_BYTES);
    }

    private static Listpack empty(Memory memory, int allocation, long gap) {
        Listpack packed = new Listpack(memory, allocation, gap);
        packed.write(EMPTY_BYTES, 0);
        memory.putByte(packed.start + HEADER, (byte) ListpackEntry.END);
        return packed;
    }

    /// Copies a listpack from an RDB into off-heap memory. The caller must have validated it.
    public static Listpack of(Memory memory, byte[] listpack) {
        Listpack packed = new Listpack(memory, memory.allocate(listpack.length));
        memory.copyIn(listpack, 0, packed.start, listpack.length);
        return packed;
    }

    public int reference() {
        return reference;
    }

    /// The number of free bytes in front of the listpack, into which [#prepend] can grow it. Any other change
    /// removes this space.
    public long gap() {
        return start - memory.at(reference);
    }

    private void write(int length, int size) {
        memory.putInt(start, length);
        memory.putShort(start + Integer.BYTES, (short) Math.min(size, UNKNOWN_COUNT));
    }

    /// Inserts a value before the element at offset `at`, or appends it if `at` is 0.
    ///
    /// @return the offset of the new element
    public int insertBefore(int at, byte[] value, int offset, int length) {
        return insertBefore(at, new ListpackBatch(length).add(value, offset, length));
    }

    /// Inserts a value as the first element. If there is enough free space in front of the listpack, no other
    /// element has to move.
    public void prepend(byte[] value, int offset, int length) {
        ListpackBatch element = new ListpackBatch(length).add(value, offset, length);
        int size = sizeAfter(1);
        if (element.length() <= gap()) {
            int changed = length() + element.length();
            start -= element.length();
            memory.willWrite(start, (long) HEADER + element.length());
            write(changed, size);
        } else {
            change(HEADER, 0, element.length(), size);
        }
        element.copyTo(memory, start + HEADER);
    }

    public int append(byte[] value) {
        return insertBefore(0, value, 0, value.length);
    }

    /// Appends a batch of elements.
    public void append(ListpackBatch all) {
        insertBefore(0, all);
    }

    /// Appends a batch to a listpack that will keep growing. A reallocation includes spare capacity for later appends.
    public void appendWithSpare(ListpackBatch all) {
        int length = length();
        if (length + all.length() > memory.sizeOf(reference)) {
            int moved = memory.allocate((long) length + all.length() + Math.min(length / 2, MAX_SPARE));
            memory.copy(start, memory.at(moved), length);
            free();
            reference = moved;
            start = memory.at(moved);
        }
        append(all);
    }

    /// Inserts a batch before the element at offset `at`, or appends it if `at` is 0.
    ///
    /// @return the offset of the first new element
    public int insertBefore(int at, ListpackBatch all) {
        int place = at == 0 ? length() - 1 : at;
        change(place, 0, all.length(), sizeAfter(all.size));
        all.copyTo(memory, start + place);
        return place;
    }

    /// Replaces the element at offset `at` with a value. The offset stays valid.
    public void replace(int at, byte[] value, int offset, int length) {
        replace(at, new ListpackBatch(length).add(value, offset, length));
    }

    /// Replaces the element at offset `at` with an integer. The offset stays valid.
    public void replace(int at, long number) {
        replace(at, new ListpackBatch(0).add(number));
    }

    /// Replaces one element with any number of elements.
    public void replace(int at, ListpackBatch all) {
        change(at, after(at) - at, all.length(), sizeAfter(all.size - 1));
        all.copyTo(memory, start + at);
    }

    /// Removes up to `count` consecutive elements, starting at offset `at`.
    ///
    /// @return the offset of the following element, or 0 if there is none
    public int remove(int at, int count) {
        int end = at;
        int removed = 0;
        while (removed < count && memory.getByte(start + end) != (byte) ListpackEntry.END) {
            end = after(end);
            removed++;
        }
        change(at, end - at, 0, sizeAfter(-removed));
        return memory.getByte(start + at) == (byte) ListpackEntry.END ? 0 : at;
    }

    /// Returns the element count to store in the header after adding `change` elements. Once the 16-bit count has
    /// overflowed it stays "unknown", since only a full scan could restore it.
    private int sizeAfter(int change) {
        int noted = headerCount();
        return noted == UNKNOWN_COUNT ? UNKNOWN_COUNT : noted + change;
    }

    /// Makes space to replace `removed` bytes at offset `at` with `added` bytes, which the caller then writes.
    /// Copy-on-write preserves the old bytes for a running snapshot.
    private void change(int at, int removed, int added, int size) {
        int length = length();
        int changed = length - removed + added;
        int rest = length - at - removed;
        long capacity = memory.sizeOf(reference);
        boolean isInPlace = changed <= capacity
                && (added >= removed || changed + MAX_UNUSED >= capacity / 2)
                && (length > MAX_COPY_BYTES || memory.isFreeToWrite(memory.at(reference), changed));
        if (isInPlace) {
            closeGap(length);
            memory.willWrite(start, HEADER);
            memory.willWrite(start + at, (long) changed - at);
            if (removed != added) {
                memory.copy(start + at + removed, start + at + added, rest);
            }
        } else {
            int moved = memory.allocate(changed);
            long to = memory.at(moved);
            memory.copy(start, to, at);
            memory.copy(start + at + removed, to + at + added, rest);
            memory.free(reference);
            reference = moved;
            start = to;
        }
        write(changed, size);
    }

    private void closeGap(int length) {
        long allocation = memory.at(reference);
        if (start != allocation) {
            memory.willWrite(allocation, length);
            memory.copy(start, allocation, length);
            start = allocation;
        }
    }

    /// Moves the elements from offset `at` onward into a new listpack.
    public Listpack split(int at) {
        int length = length();
        int size = size();
        int kept = 0;
        for (int before = first(); before != at; before = next(before)) {
            kept++;
        }
        int moved = length - at;
        Listpack rest = new Listpack(memory, memory.allocate(HEADER + moved));
        memory.copy(start + at, rest.start + HEADER, moved);
        rest.write(HEADER + moved, size - kept);
        change(at, length - 1 - at, 0, kept);
        return rest;
    }

    /// Appends copies of all elements of another listpack.
    public void appendAll(Listpack other) {
        int added = other.length() - HEADER - 1;
        int end = length() - 1;
        int size = size() + other.size();
        change(end, 0, added, size);
        memory.copy(other.start + HEADER, start + end, added);
    }

    /// Copies the listpack into a new allocation.
    public Listpack copy() {
        int length = length();
        Listpack copy = new Listpack(memory, memory.allocate(length));
        memory.copy(start, copy.start, length);
        return copy;
    }

    /// Moves the listpack to a smaller allocation if it fits one.
    public void fit() {
        if (memory.sizeFor(length()) < memory.sizeOf(reference)) {
            Listpack fitting = copy();
            free();
            reference = fitting.reference;
            start = fitting.start;
        }
    }

    public void free() {
        memory.free(reference);
    }

    /// Defragments the listpack.
    ///
    /// @return its possibly changed reference, which the caller must store
    public int compact() {
        if (memory.isSparse(reference)) {
            long gap = gap();
            reference = memory.move(reference);
            start = memory.at(reference) + gap;
        }
        return reference;
    }
}
