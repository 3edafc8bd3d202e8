package io.redisreplicaset.datanode.type.bloom;

import io.redisreplicaset.datanode.value.ValueBuilder;
import io.redisreplicaset.datanode.value.ValueParts;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Builds a filter from its RDB fields.
final class FilterLoader extends FilterDecoder implements ValueBuilder {
    private final ValueParts parts;
    private @Nullable BloomFilter filter;
    private @Nullable BitmapBuilder bitmap;

    FilterLoader(ValueParts parts) {
        this.parts = parts;
    }

    @Override
    void onStart(boolean scales, long expansion, int subFilters) {
        filter = BloomFilter.create(parts, scales, expansion, subFilters);
    }

    @Override
    void onBitmap(long bytes) {
        bitmap = new BitmapBuilder(parts.memory(), bytes);
    }

    @Override
    public void bytes(byte[] bytes, int offset, int length) {
        Objects.requireNonNull(bitmap).append(bytes, offset, length);
    }

    @Override
    void onSubFilter(FilterHeader.SubFilter subFilter) {
        value().append(subFilter.shape(), Objects.requireNonNull(bitmap).finish(), subFilter.items());
    }

    @Override
    public BloomFilter value() {
        return Objects.requireNonNull(filter);
    }

    @Override
    public void discard() {
        if (bitmap != null) {
            bitmap.discard();
        }
        if (filter != null) {
            filter.discard();
            filter = null;
        }
    }
}
