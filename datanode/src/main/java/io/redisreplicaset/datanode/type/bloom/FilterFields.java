package io.redisreplicaset.datanode.type.bloom;

import io.redisreplicaset.datanode.value.extended.FieldSink;
import io.redisreplicaset.datanode.value.extended.FieldSource;

/// Writes a filter's RDB fields, in the order that [FilterDecoder] describes.
final class FilterFields implements FieldSource {
    private final FilterReader filter;
    private int subFilter;
    private long offset;

    FilterFields(FilterReader filter) {
        this.filter = filter;
    }

    @Override
    public boolean writeNext(FieldSink out, int maxBytes) {
        if (offset == 0) {
            if (subFilter == 0) {
                writeStart(out, filter.header());
            }
            writeShape(out, filter.shape(subFilter));
        }
        Bitmap bitmap = filter.bitmap(subFilter);
        byte[] piece = bitmap.copyOfPiece(offset, Math.max(1, maxBytes));
        out.bytes(piece, 0, piece.length);
        offset += piece.length;
        if (offset == bitmap.bytes()) {
            out.unsigned(filter.items(subFilter++));
            offset = 0;
        }
        return subFilter == filter.count();
    }

    private static void writeStart(FieldSink out, FilterHeader header) {
        out.unsigned(header.items());
        out.unsigned(header.subFilters().size());
        out.unsigned(header.options());
        out.unsigned(header.expansion());
    }

    private static void writeShape(FieldSink out, Shape shape) {
        out.unsigned(shape.capacity());
        out.floating(shape.errorRate());
        out.unsigned(shape.hashes());
        out.floating(shape.bitsPerItem());
        out.unsigned(shape.bits());
        out.unsigned(0);
        out.beginString(shape.bytes());
    }
}
