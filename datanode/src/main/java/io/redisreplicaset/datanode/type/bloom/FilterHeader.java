package io.redisreplicaset.datanode.type.bloom;

import static io.redisreplicaset.datanode.type.bloom.Shape.require;

import io.redisreplicaset.datanode.value.extended.InvalidValueException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/// All of a filter except its bitmaps. Its bytes are the first chunk of BF.SCANDUMP.
///
/// @param scales whether a full filter gets another sub-filter
/// @param expansion the factor between the capacities of two sub-filters. Redis saves it even if it is unused
record FilterHeader(boolean scales, long expansion, List<SubFilter> subFilters) {
    record SubFilter(Shape shape, long items) {
        /// @throws InvalidValueException if it holds more items than it can
        SubFilter {
            require(
                    items >= 0 && items <= shape.capacity(),
                    "at most " + shape.capacity() + " items",
                    "item count",
                    items);
        }
    }

    static final int MAX_SUB_FILTERS = Shape.MAX_HALVINGS;

    /// The option bits of every filter since RedisBloom 2.2: exact sizes and 64-bit hashes.
    private static final int USUAL_OPTIONS = 1 | 4;

    private static final int NON_SCALING = 8;
    private static final long MAX_EXPANSION = 0xFFFF_FFFFL;
    private static final int FIXED_BYTES = 20;
    private static final int SUB_FILTER_BYTES = 53;

    /// Checks the fields that precede the sub-filters.
    ///
    /// @return whether the filter scales
    /// @throws InvalidValueException they are out of range, or ask for another hash function
    static boolean checkStart(long subFilters, long options, long expansion) {
        require(
                subFilters >= 1 && subFilters <= MAX_SUB_FILTERS,
                "1 to " + MAX_SUB_FILTERS + " sub-filters",
                "sub-filter count",
                subFilters);
        require(
                (options & ~NON_SCALING) == USUAL_OPTIONS,
                "the options of RedisBloom 2.2 or later (5 or 13)",
                "options",
                options);
        require(expansion >= 0 && expansion <= MAX_EXPANSION, "an expansion of 32 bits", "expansion", expansion);
        return (options & NON_SCALING) == 0;
    }

    /// @throws InvalidValueException the bytes are no valid header
    static FilterHeader parse(ByteBuffer bytes) {
        ByteBuffer in = bytes.slice().order(ByteOrder.LITTLE_ENDIAN);
        require(in.remaining() >= FIXED_BYTES, "a longer header", "header length", in.remaining());
        long items = in.getLong();
        int count = in.getInt();
        int options = in.getInt();
        long expansion = Integer.toUnsignedLong(in.getInt());
        boolean scales = checkStart(count, options, expansion);
        require(
                in.remaining() == count * SUB_FILTER_BYTES,
                "the bytes of its sub-filters",
                "remaining length",
                in.remaining());
        List<SubFilter> subFilters = new ArrayList<>();
        while (in.hasRemaining()) {
            subFilters.add(parseSubFilter(in));
        }
        return new FilterHeader(scales, expansion, subFilters).requireItems(items);
    }

    private static SubFilter parseSubFilter(ByteBuffer in) {
        long bytes = in.getLong();
        long bits = in.getLong();
        long items = in.getLong();
        double errorRate = in.getDouble();
        double bitsPerItem = in.getDouble();
        int hashes = in.getInt();
        long capacity = in.getLong();
        Shape shape = Shape.checked(capacity, errorRate, bitsPerItem, hashes, bits, in.get());
        require(bytes == shape.bytes(), "a bitmap of " + shape.bytes() + " bytes", "bitmap length", bytes);
        return new SubFilter(shape, items);
    }

    /// @throws InvalidValueException the saved total is not that of the sub-filters
    FilterHeader requireItems(long total) {
        require(total == items(), "a total of " + items() + " items", "item count", total);
        return this;
    }

    byte[] toBytes() {
        ByteBuffer out = ByteBuffer.allocate(FIXED_BYTES + subFilters.size() * SUB_FILTER_BYTES)
                .order(ByteOrder.LITTLE_ENDIAN);
        out.putLong(items()).putInt(subFilters.size()).putInt(options()).putInt((int) expansion);
        for (SubFilter each : subFilters) {
            Shape shape = each.shape();
            out.putLong(shape.bytes()).putLong(shape.bits()).putLong(each.items());
            out.putDouble(shape.errorRate()).putDouble(shape.bitsPerItem());
            out.putInt(shape.hashes()).putLong(shape.capacity()).put((byte) 0);
        }
        return out.array();
    }

    int options() {
        return scales ? USUAL_OPTIONS : USUAL_OPTIONS | NON_SCALING;
    }

    long items() {
        return subFilters.stream().mapToLong(SubFilter::items).sum();
    }

    long capacity() {
        return subFilters.stream().mapToLong(each -> each.shape().capacity()).sum();
    }

    long bitmapBytes() {
        return subFilters.stream().mapToLong(each -> each.shape().bytes()).sum();
    }
}
