package io.redisreplicaset.datanode.memory;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/// Per-span metadata, in 512-byte entries apart from the data: size class, free-slot bitmap, and the links of a
/// circular list (ring). A ring is identified by one of its spans; 0 is the empty ring.
final class SpanTable {
    static final int ENTRY = 512;

    /// Span kinds stored in place of a class from [SizeClasses]: free, large allocation, and copy-on-write blocks.
    static final int FREE = -1;

    static final int RUN = -2;
    static final int BLOCK_COPIES = -3;

    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;
    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG;
    private static final int CLASS = 0;
    private static final int COUNT = 4;
    private static final int NEXT = 8;
    private static final int PREVIOUS = 12;
    private static final int FIRST_WORD = 16;
    private static final int RING = 20;
    private static final int SNAPSHOT = 24;
    private static final int BITS = 32;

    /// The capacity of the free-slot bitmap. It limits only the smallest size class.
    static final int MAX_SLOTS = (ENTRY - BITS) * Byte.SIZE;

    private final MemorySegment entries;

    SpanTable(MemorySegment entries) {
        this.entries = entries;
    }

    private int get(int span, int field) {
        return entries.get(INT, (long) span * ENTRY + field);
    }

    private void set(int span, int field, int value) {
        entries.set(INT, (long) span * ENTRY + field, value);
    }

    int sizeClass(int span) {
        return get(span, CLASS) + FREE;
    }

    void sizeClass(int span, int sizeClass) {
        set(span, CLASS, sizeClass - FREE); // biased, so that a zeroed entry means free
    }

    /// The span's number of free slots; for a large allocation, its length in 4 KiB blocks.
    int count(int span) {
        return get(span, COUNT);
    }

    void count(int span, int count) {
        set(span, COUNT, count);
    }

    /// The index of the allocator's list that contains the span.
    int ring(int span) {
        return get(span, RING);
    }

    void ring(int span, int ring) {
        set(span, RING, ring);
    }

    /// The number of the snapshot that was running when the span was allocated; 0 for none.
    int snapshot(int span) {
        return get(span, SNAPSHOT);
    }

    void snapshot(int span, int snapshot) {
        set(span, SNAPSHOT, snapshot);
    }

    // --- slots ---

    void freeAllSlots(int span, int slots) {
        set(span, COUNT, slots);
        set(span, FIRST_WORD, 0);
        for (int word = 0; word * Long.SIZE < slots; word++) {
            int left = slots - word * Long.SIZE;
            word(span, word, left >= Long.SIZE ? -1L : (1L << left) - 1);
        }
    }

    private long word(int span, int word) {
        return entries.get(LONG, (long) span * ENTRY + BITS + (long) word * Long.BYTES);
    }

    private void word(int span, int word, long bits) {
        entries.set(LONG, (long) span * ENTRY + BITS + (long) word * Long.BYTES, bits);
    }

    /// Takes the first free slot of a span that has one.
    int takeSlot(int span) {
        int word = get(span, FIRST_WORD);
        long bits = word(span, word);
        while (bits == 0) {
            bits = word(span, ++word);
        }
        word(span, word, bits & bits - 1);
        set(span, FIRST_WORD, word);
        set(span, COUNT, get(span, COUNT) - 1);
        return word * Long.SIZE + Long.numberOfTrailingZeros(bits);
    }

    boolean isFreeSlot(int span, int slot) {
        return (word(span, slot / Long.SIZE) & 1L << slot) != 0;
    }

    /// @return the span's new number of free slots
    int freeSlot(int span, int slot) {
        int word = slot / Long.SIZE;
        word(span, word, word(span, word) | 1L << slot);
        if (word < get(span, FIRST_WORD)) {
            set(span, FIRST_WORD, word);
        }
        int count = get(span, COUNT) + 1;
        set(span, COUNT, count);
        return count;
    }

    // --- circular lists ---

    /// Appends a span to a circular list.
    ///
    /// @return the list's head
    int link(int ring, int span) {
        if (ring == 0) {
            set(span, NEXT, span);
            set(span, PREVIOUS, span);
            return span;
        }
        int last = get(ring, PREVIOUS);
        set(span, NEXT, ring);
        set(span, PREVIOUS, last);
        set(last, NEXT, span);
        set(ring, PREVIOUS, span);
        return ring;
    }

    /// Removes a span from its circular list.
    ///
    /// @return the new head; 0 if the list is now empty
    int unlink(int ring, int span) {
        int next = get(span, NEXT);
        int previous = get(span, PREVIOUS);
        set(previous, NEXT, next);
        set(next, PREVIOUS, previous);
        return ring != span ? ring : next == span ? 0 : next;
    }

    /// Concatenates two circular lists and returns the head.
    int join(int ring, int other) {
        if (ring == 0 || other == 0) {
            return ring + other;
        }
        int last = get(ring, PREVIOUS);
        int otherLast = get(other, PREVIOUS);
        set(last, NEXT, other);
        set(other, PREVIOUS, last);
        set(otherLast, NEXT, ring);
        set(ring, PREVIOUS, otherLast);
        return ring;
    }
}
