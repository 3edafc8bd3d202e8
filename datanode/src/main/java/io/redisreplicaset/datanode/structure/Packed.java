package io.redisreplicaset.datanode.structure;

import io.redisreplicaset.datanode.memory.Memory;

/// A row of elements in one piece of memory, byte for byte as Redis's listpack: what small collections are, and the
/// leaves of large lists and streams. A dump holds it as it is.
///
/// A change may move the row to another piece: then [#reference] is another, and whoever holds it has to note that.
/// Offsets before the changed place stay; each method returns where to go on.
///
/// A row begins where its piece does, unless it was made by [#createBehindGap]: then its holder notes the [#gap], too.
public final class Packed extends PackedReader {
    private static final int NOTHING = 7;

    /// A row up to here is copied as a whole where a change in place would cost a running snapshot an image.
    private static final int CHEAPER_THAN_AN_IMAGE = 2048;

    /// A row that shrinks and leaves more than half of its piece unused, and more than this, moves to a smaller one.
    private static final int MOST_UNUSED = 32;

    private static final int MOST_SPARE = 1024;

    private final Memory memory;
    private int reference;

    public Packed(Memory memory, int reference) {
        this(memory, reference, 0);
    }

    public Packed(Memory memory, int reference, long gap) {
        super(memory, reference, gap);
        this.memory = memory;
        this.reference = reference;
    }

    /// Makes an empty row.
    public static Packed create(Memory memory) {
        return create(memory, NOTHING);
    }

    /// Makes an empty row that can grow to so many bytes without moving.
    public static Packed create(Memory memory, int roomBytes) {
        return empty(memory, memory.allocate(Math.max(NOTHING, roomBytes)), 0);
    }

    /// Makes an empty row at the end of its piece. [#prepend] can fill it up to so many bytes, and moves no element.
    public static Packed createBehindGap(Memory memory, int roomBytes) {
        int piece = memory.allocate(Math.max(NOTHING, roomBytes));
        return empty(memory, piece, memory.sizeOf(piece) - NOTHING);
    }

    private static Packed empty(Memory memory, int piece, long gap) {
        Packed packed = new Packed(memory, piece, gap);
        packed.write(NOTHING, 0);
        memory.putByte(packed.start + HEADER, (byte) PackedElement.END);
        return packed;
    }

    /// Takes over a listpack from a dump, whose elements the caller has checked.
    public static Packed of(Memory memory, byte[] listpack) {
        Packed packed = new Packed(memory, memory.allocate(listpack.length));
        memory.copyIn(listpack, 0, packed.start, listpack.length);
        return packed;
    }

    public int reference() {
        return reference;
    }

    /// Free bytes of the piece before the row. Every change but [#prepend] leaves none.
    public long gap() {
        return start - memory.at(reference);
    }

    private void write(int length, int size) {
        memory.putInt(start, length);
        memory.putShort(start + Integer.BYTES, (short) Math.min(size, MANY));
    }

    /// Puts a value before an element, or at the end where that is 0.
    ///
    /// @return the offset of the new element
    public int insertBefore(int at, byte[] value, int offset, int length) {
        return insertBefore(at, new PackedElements(length).add(value, offset, length));
    }

    /// Puts a value before all elements: into the gap, where that is large enough.
    public void prepend(byte[] value, int offset, int length) {
        PackedElements element = new PackedElements(length).add(value, offset, length);
        int size = sizeAfter(1);
        if (element.length <= gap()) {
            int changed = length() + element.length;
            start -= element.length;
            memory.willWrite(start, (long) HEADER + element.length);
            write(changed, size);
        } else {
            change(HEADER, 0, element.length, size);
        }
        memory.copyIn(element.bytes, 0, start + HEADER, element.length);
    }

    public int insertAfter(int at, byte[] value, int offset, int length) {
        return insertBefore(next(at), value, offset, length);
    }

    public int append(byte[] value) {
        return insertBefore(0, value, 0, value.length);
    }

    /// Adds many elements in one go.
    public void append(PackedElements all) {
        insertBefore(0, all);
    }

    /// The same for a row that will go on growing: where it has to move, it takes room for the next ones too.
    public void appendWithSpare(PackedElements all) {
        int length = length();
        if (length + all.length > memory.sizeOf(reference)) {
            int moved = memory.allocate((long) length + all.length + Math.min(length / 2, MOST_SPARE));
            memory.copy(start, memory.at(moved), length);
            free();
            reference = moved;
            start = memory.at(moved);
        }
        append(all);
    }

    /// Puts many elements before another one in one go, or at the end where that is 0.
    ///
    /// @return the offset of the first one
    public int insertBefore(int at, PackedElements all) {
        int place = at == 0 ? length() - 1 : at;
        change(place, 0, all.length, sizeAfter(all.size));
        memory.copyIn(all.bytes, 0, start + place, all.length);
        return place;
    }

    /// Puts a value in the place of an element, whose offset stays.
    public void replace(int at, byte[] value, int offset, int length) {
        replace(at, new PackedElements(length).add(value, offset, length));
    }

    /// Puts a number in the place of an element, whose offset stays.
    public void replace(int at, long number) {
        replace(at, new PackedElements(0).add(number));
    }

    /// Puts any number of elements in the place of one.
    public void replace(int at, PackedElements all) {
        change(at, after(at) - at, all.length, sizeAfter(all.size - 1));
        memory.copyIn(all.bytes, 0, start + at, all.length);
    }

    /// Removes elements in a row, or all from there on if there are fewer.
    ///
    /// @return the offset of what follows them, 0 for the end
    public int remove(int at, int count) {
        int end = at;
        int removed = 0;
        while (removed < count && memory.getByte(start + end) != (byte) PackedElement.END) {
            end = after(end);
            removed++;
        }
        change(at, end - at, 0, sizeAfter(-removed));
        return memory.getByte(start + at) == (byte) PackedElement.END ? 0 : at;
    }

    /// What the header notes after a change. A row that once had too many to note has to count them to know better.
    private int sizeAfter(int change) {
        int noted = noted();
        return noted == MANY ? MANY : noted + change;
    }

    /// Makes room for some bytes in the place of others, and announces the change.
    private void change(int at, int removed, int added, int size) {
        int length = length();
        int changed = length - removed + added;
        int rest = length - at - removed;
        long room = memory.sizeOf(reference);
        boolean isInPlace = changed <= room
                && (added >= removed || changed + MOST_UNUSED >= room / 2)
                && (length > CHEAPER_THAN_AN_IMAGE || memory.isFreeToWrite(memory.at(reference), changed));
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
        long piece = memory.at(reference);
        if (start != piece) {
            memory.willWrite(piece, length);
            memory.copy(start, piece, length);
            start = piece;
        }
    }

    /// Moves all from an element on into a new row.
    public Packed split(int at) {
        int length = length();
        int size = size();
        int kept = 0;
        for (int before = first(); before != at; before = next(before)) {
            kept++;
        }
        int moved = length - at;
        Packed rest = new Packed(memory, memory.allocate(HEADER + moved));
        memory.copy(start + at, rest.start + HEADER, moved);
        rest.write(HEADER + moved, size - kept);
        change(at, length - 1 - at, 0, kept);
        return rest;
    }

    /// Adds copies of all elements of another row.
    public void appendAll(Packed other) {
        int added = other.length() - HEADER - 1;
        int end = length() - 1;
        int size = size() + other.size();
        change(end, 0, added, size);
        memory.copy(other.start + HEADER, start + end, added);
    }

    /// A row of its own with the same elements.
    public Packed copy() {
        int length = length();
        Packed copy = new Packed(memory, memory.allocate(length));
        memory.copy(start, copy.start, length);
        return copy;
    }

    /// Moves the row to a smaller piece where there is one that holds it.
    public void fit() {
        if (memory.sizeFor(length()) < memory.sizeOf(reference)) {
            Packed fitting = copy();
            free();
            reference = fitting.reference;
            start = fitting.start;
        }
    }

    public void free() {
        memory.free(reference);
    }

    /// Moves the row out of a sparse part of the memory.
    ///
    /// @return its reference, which its holder has to note
    public int compact() {
        if (memory.isSparse(reference)) {
            long gap = gap();
            reference = memory.move(reference);
            start = memory.at(reference) + gap;
        }
        return reference;
    }
}
