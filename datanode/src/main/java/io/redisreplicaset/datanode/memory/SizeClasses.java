package io.redisreplicaset.datanode.memory;

import java.util.Arrays;

/// The sizes to which allocations are rounded up. Up to 512 bytes, they are 8 bytes apart (16 if the capacity exceeds
/// 32 GiB). From there to 32 KiB, they grow in steps of about 1/16 or more. All powers of two in the range are
/// included.
final class SizeClasses {
    static final int MIN_BYTES = 16;
    static final int MAX_BYTES = Spans.SIZE / 2;
    private static final int FINE_BYTES = 512;

    /// Allocations with a power-of-two size are aligned to their size, up to this limit.
    private static final int MAX_ALIGNMENT = 64;

    /// `slotOf` avoids a division by multiplying with a fixed-point reciprocal that has this many fraction bits.
    /// The offsets being divided are below 2^13, and the divisor is at least 1.
    private static final int RECIPROCAL_SHIFT = 24;

    private final int unitShift;
    private final int[] units;
    private final int[] slots;
    private final int[] reciprocals;
    private final short[] classOf;

    SizeClasses(int unitShift) {
        this.unitShift = unitShift;
        this.units = sizes(unitShift);
        this.slots = new int[units.length];
        this.reciprocals = new int[units.length];
        this.classOf = new short[(MAX_BYTES >> unitShift) + 1];
        int size = 0;
        for (int c = 0; c < units.length; c++) {
            slots[c] = Math.min((Spans.SIZE >> unitShift) / units[c], SpanTable.MAX_SLOTS);
            reciprocals[c] = (1 << RECIPROCAL_SHIFT) / units[c] + 1;
            while (size <= units[c]) {
                classOf[size++] = (short) c;
            }
        }
    }

    private static int[] sizes(int unitShift) {
        int[] sizes = new int[Spans.SIZE / MIN_BYTES];
        int count = 0;
        for (int bytes = MIN_BYTES; bytes <= FINE_BYTES; bytes += 1 << unitShift) {
            sizes[count++] = bytes >> unitShift;
        }
        for (int slots = Spans.SIZE / FINE_BYTES - 1; slots >= 2; slots--) {
            int size = (Spans.SIZE >> unitShift) / slots;
            int last = sizes[count - 1];
            if (size >= last + last / 16 || Integer.bitCount(slots) == 1) {
                sizes[count++] = size;
            }
        }
        return Arrays.copyOf(sizes, count);
    }

    int count() {
        return units.length;
    }

    /// The smallest size class that fits `bytes`, which must not exceed [#MAX_BYTES].
    int of(long bytes) {
        return classOf[(int) ((bytes + (1 << unitShift) - 1) >>> unitShift)];
    }

    int units(int sizeClass) {
        return units[sizeClass];
    }

    int bytes(int sizeClass) {
        return units[sizeClass] << unitShift;
    }

    int slots(int sizeClass) {
        return slots[sizeClass];
    }

    /// Converts an offset within a span (64 KiB slab) to the index of the allocation there. `unit` is that offset,
    /// in the 8- or 16-byte units that pointers use.
    int slotOf(int sizeClass, int unit) {
        return (int) (((long) unit * reciprocals[sizeClass]) >>> RECIPROCAL_SHIFT);
    }

    /// Whether the larger size class is aligned at least as strictly as the smaller.
    boolean isAlignedLike(int larger, int smaller) {
        return alignment(larger) >= alignment(smaller);
    }

    private int alignment(int sizeClass) {
        return Math.min(MAX_ALIGNMENT, Integer.lowestOneBit(bytes(sizeClass)));
    }
}
