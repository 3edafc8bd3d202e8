package io.redisreplicaset.datanode.type.bloom;

import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.value.extended.FieldSink;
import io.redisreplicaset.datanode.value.extended.InvalidValueException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Checks the RDB fields of a filter, and passes each valid part to a hook. The hooks of this class do nothing.
class FilterDecoder implements FieldSink {
    /// The fields in their order. Those from [#CAPACITY] to [#SUB_FILTER_ITEMS] repeat for each sub-filter.
    private enum Field {
        ITEMS,
        SUB_FILTERS,
        OPTIONS,
        EXPANSION,
        CAPACITY,
        ERROR_RATE,
        HASHES,
        BITS_PER_ITEM,
        BITS,
        EXPONENT,
        BITMAP,
        SUB_FILTER_ITEMS,
        END
    }

    private final List<FilterHeader.SubFilter> subFilters = new ArrayList<>();
    private Field next = Field.ITEMS;
    private long items;
    private long count;
    private long options;
    private long expansion;
    private boolean scales;
    private long capacity;
    private double errorRate;
    private long hashes;
    private double bitsPerItem;
    private long bits;
    private @Nullable Shape shape;

    void onStart(boolean scales, long expansion, int subFilters) {}

    void onBitmap(long bytes) {}

    void onSubFilter(FilterHeader.SubFilter subFilter) {}

    @Override
    public final void unsigned(long value) {
        next = switch (next) {
            case ITEMS -> {
                items = value;
                yield Field.SUB_FILTERS;
            }
            case SUB_FILTERS -> {
                count = value;
                yield Field.OPTIONS;
            }
            case OPTIONS -> {
                options = value;
                yield Field.EXPANSION;
            }
            case EXPANSION -> start(value);
            case CAPACITY -> {
                capacity = value;
                yield Field.ERROR_RATE;
            }
            case HASHES -> {
                hashes = value;
                yield Field.BITS_PER_ITEM;
            }
            case BITS -> {
                bits = value;
                yield Field.EXPONENT;
            }
            case EXPONENT -> {
                shape = Shape.checked(capacity, errorRate, bitsPerItem, hashes, bits, value);
                yield Field.BITMAP;
            }
            case SUB_FILTER_ITEMS -> endSubFilter(value);
            case ERROR_RATE, BITS_PER_ITEM, BITMAP, END -> throw unexpected("a misplaced integer");
        };
    }

    private Field start(long savedExpansion) {
        expansion = savedExpansion;
        scales = FilterHeader.checkStart(count, options, expansion);
        onStart(scales, expansion, (int) count);
        return Field.CAPACITY;
    }

    private Field endSubFilter(long itsItems) {
        subFilters.add(new FilterHeader.SubFilter(Objects.requireNonNull(shape), itsItems));
        onSubFilter(subFilters.getLast());
        return subFilters.size() < count ? Field.CAPACITY : Field.END;
    }

    @Override
    public final void floating(double value) {
        if (next == Field.ERROR_RATE) {
            errorRate = value;
            next = Field.HASHES;
        } else if (next == Field.BITS_PER_ITEM) {
            bitsPerItem = value;
            next = Field.BITS;
        } else {
            throw unexpected("a misplaced double");
        }
    }

    @Override
    public final void beginString(long length) {
        if (next != Field.BITMAP) {
            throw unexpected("a misplaced string");
        }
        long bytes = Objects.requireNonNull(shape).bytes();
        Shape.require(length == bytes, "a bitmap of " + bytes + " bytes", "bitmap length", length);
        onBitmap(bytes);
        next = Field.SUB_FILTER_ITEMS;
    }

    @Override
    public void bytes(byte[] bytes, int offset, int length) {}

    @Override
    public final void end() {
        if (next != Field.END) {
            throw unexpected("too few fields");
        }
        new FilterHeader(scales, expansion, subFilters).requireItems(items);
    }

    private InvalidValueException unexpected(String found) {
        return new InvalidValueException(
                "a Bloom filter's " + Ascii.lowerCase(next.name()).replace('_', ' '), found);
    }
}
