package io.redisreplicaset.datanode.type.bloom;

import io.redisreplicaset.datanode.memory.DataReader;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Reads a stored filter, live or from a snapshot, and defines the layout of its root allocation.
record FilterReader(DataReader data, int root) {
    // The type's code comes first.
    static final int SCALES_AT = 1;
    static final int COUNT_AT = 2;
    static final int EXPANSION_AT = 4;

    /// While the filter is being freed: how many segments of its last sub-filter are gone.
    static final int FREED_AT = 8;

    static final int FIXED_BYTES = 16;

    // The fields of each sub-filter.
    static final int CAPACITY_AT = 0;
    static final int ERROR_RATE_AT = 8;
    static final int BITS_PER_ITEM_AT = 16;
    static final int BYTES_AT = 24;
    static final int ITEMS_AT = 32;
    static final int HASHES_AT = 40;
    static final int BITMAP_AT = 44;
    static final int SUB_FILTER_BYTES = 48;

    static long rootBytes(int subFilters) {
        return FIXED_BYTES + (long) subFilters * SUB_FILTER_BYTES;
    }

    boolean scales() {
        return data.getByte(data.at(root) + SCALES_AT) != 0;
    }

    long expansion() {
        return Integer.toUnsignedLong(data.getInt(data.at(root) + EXPANSION_AT));
    }

    /// The number of sub-filters.
    int count() {
        return data.getShort(data.at(root) + COUNT_AT);
    }

    long subFilterAt(int index) {
        return data.at(root) + rootBytes(index);
    }

    long items(int index) {
        return data.getLong(subFilterAt(index) + ITEMS_AT);
    }

    int hashes(int index) {
        return data.getInt(subFilterAt(index) + HASHES_AT);
    }

    /// How many more items the last sub-filter can take.
    long freeCapacity() {
        int last = count() - 1;
        return data.getLong(subFilterAt(last) + CAPACITY_AT) - items(last);
    }

    Shape shape(int index) {
        long at = subFilterAt(index);
        return new Shape(
                data.getLong(at + CAPACITY_AT),
                Double.longBitsToDouble(data.getLong(at + ERROR_RATE_AT)),
                Double.longBitsToDouble(data.getLong(at + BITS_PER_ITEM_AT)),
                hashes(index),
                data.getLong(at + BYTES_AT));
    }

    Bitmap bitmap(int index) {
        long at = subFilterAt(index);
        return new Bitmap(data, data.getInt(at + BITMAP_AT), data.getLong(at + BYTES_AT));
    }

    FilterHeader header() {
        return new FilterHeader(
                scales(),
                expansion(),
                IntStream.range(0, count())
                        .mapToObj(i -> new FilterHeader.SubFilter(shape(i), items(i)))
                        .toList());
    }

    /// Whether the item was probably added. The last sub-filter is the largest, so it is tried first.
    boolean contains(ItemHash item) {
        for (int i = count() - 1; i >= 0; i--) {
            if (bitmap(i).contains(item, hashes(i))) {
                return true;
            }
        }
        return false;
    }

    /// A byte of one of the bitmaps.
    record Place(Bitmap bitmap, long offset) {
        long remainingBytes() {
            return bitmap.bytes() - offset;
        }
    }

    /// Finds a byte by its offset in the concatenation of all bitmaps; null if there is none.
    @Nullable
    Place locate(long offset) {
        long rest = offset;
        for (int i = 0; i < count() && rest >= 0; i++) {
            Bitmap bitmap = bitmap(i);
            if (rest < bitmap.bytes()) {
                return new Place(bitmap, rest);
            }
            rest -= bitmap.bytes();
        }
        return null;
    }
}
