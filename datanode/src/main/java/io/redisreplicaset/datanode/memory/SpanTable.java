package io.redisreplicaset.datanode.memory;

/// The allocator's metadata, stored apart from the data. Each span (64 KiB slab) has a 512-byte entry with its size
/// class, a bitmap of its free slots, and linked-list pointers.
///
/// The lists are circular and are called rings. A ring is identified by any one of its spans, and 0 is the empty ring.
final class SpanTable {
    static final int ENTRY = 512;

    /// Marks an unused span (64 KiB slab), in place of a class from [SizeClasses]. Likewise, `RUN` marks a large
    /// allocation and `BLOCK_COPIES` marks copy-on-write copies.
    static final int FREE = -1;

    static final int RUN = -2;
    static final int BLOCK_COPIES = -3;

    private static final int CLASS = 0;
    private static final int COUNT = 4;
    private static final int NEXT = 8;
    private static final int PREVIOUS = 12;
    private static final int FIRST_WORD = 16;
    private static final int RING = 20;
    private static final int SNAPSHOT = 24;
    private static final int BITS = 32;

    /// The most allocations that one span (64 KiB slab) can hold, given the size of its bitmap. Only the smallest
    /// size class reaches this limit.
    static final int MAX_SLOTS = (ENTRY - BITS) * Byte.SIZE;

    private final Region entries;

    SpanTable(Region entries) {
        this.entries = entries;
    }

    private int get(int span, int field) {
        return entries.getInt((long) span * ENTRY + field);
    }

    private void set(int span, int field, int value) {
        entries.putInt((long) span * ENTRY + field, value);
    }

    int sizeClass(int span) {
        return get(span, CLASS) + FREE;
    }

    void sizeClass(int span, int sizeClass) {
        set(span, CLASS, sizeClass - FREE); // store the size class plus 1, so that zeroed memory reads as FREE (-1)
    }

    /// The number of free slots in this span (64 KiB slab). If the span starts a large allocation, this is instead
    /// the allocation's size in 4 KiB blocks.
    int count(int span) {
        return get(span, COUNT);
    }

    void count(int span, int count) {
        set(span, COUNT, count);
    }

    /// Which of the allocator's free lists this span (64 KiB slab) is in.
    int ring(int span) {
        return get(span, RING);
    }

    void ring(int span, int ring) {
        set(span, RING, ring);
    }

    /// The ID of the snapshot that was running when this span (64 KiB slab) was allocated; 0 if none was.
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
        return entries.getLong((long) span * ENTRY + BITS + (long) word * Long.BYTES);
    }

    private void word(int span, int word, long bits) {
        entries.putLong((long) span * ENTRY + BITS + (long) word * Long.BYTES, bits);
    }

    /// Marks the first free slot of a span (64 KiB slab) as used, and returns its index. The span must not be full.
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

    /// Marks one slot of a span (64 KiB slab) as free.
    ///
    /// @return how many of its slots are free now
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
