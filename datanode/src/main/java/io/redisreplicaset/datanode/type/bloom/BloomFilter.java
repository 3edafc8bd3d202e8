package io.redisreplicaset.datanode.type.bloom;

import static io.redisreplicaset.datanode.type.bloom.FilterReader.BITMAP_AT;
import static io.redisreplicaset.datanode.type.bloom.FilterReader.BITS_PER_ITEM_AT;
import static io.redisreplicaset.datanode.type.bloom.FilterReader.BYTES_AT;
import static io.redisreplicaset.datanode.type.bloom.FilterReader.CAPACITY_AT;
import static io.redisreplicaset.datanode.type.bloom.FilterReader.COUNT_AT;
import static io.redisreplicaset.datanode.type.bloom.FilterReader.ERROR_RATE_AT;
import static io.redisreplicaset.datanode.type.bloom.FilterReader.EXPANSION_AT;
import static io.redisreplicaset.datanode.type.bloom.FilterReader.FREED_AT;
import static io.redisreplicaset.datanode.type.bloom.FilterReader.HASHES_AT;
import static io.redisreplicaset.datanode.type.bloom.FilterReader.ITEMS_AT;
import static io.redisreplicaset.datanode.type.bloom.FilterReader.SCALES_AT;
import static io.redisreplicaset.datanode.type.bloom.FilterReader.SUB_FILTER_BYTES;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.memory.MemoryRefusedException;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.value.ExtendedType;
import io.redisreplicaset.datanode.value.ExtendedTypes;
import io.redisreplicaset.datanode.value.ExtendedValue;
import io.redisreplicaset.datanode.value.ValueParts;
import java.util.function.Consumer;

/// Changes, copies, defragments and frees a stored filter. Main thread only.
final class BloomFilter extends ExtendedValue {
    private static final int SEGMENTS_FREED_PER_STEP = 32;
    private static final int SEGMENTS_MOVED_PER_STEP = 4;

    private final Memory memory;

    BloomFilter(ValueParts parts, int root, Holder holder) {
        super(parts, root, holder);
        this.memory = parts.memory();
    }

    /// Creates a filter without sub-filters and without a key.
    ///
    /// @param subFilters how many may be [appended][#append] without another reservation
    static BloomFilter create(ValueParts parts, boolean scales, long expansion, int subFilters) {
        Memory memory = parts.memory();
        int root = allocateRoot(memory, subFilters);
        long at = memory.at(root);
        memory.fill(at, FilterReader.FIXED_BYTES, (byte) 0);
        memory.putByte(at, (byte) BloomType.CODE);
        memory.putByte(at + SCALES_AT, (byte) (scales ? 1 : 0));
        memory.putInt(at + EXPANSION_AT, (int) expansion);
        return new BloomFilter(parts, root, Holder.DETACHED);
    }

    private static int allocateRoot(Memory memory, int subFilters) {
        memory.reserveForElement(FilterReader.rootBytes(subFilters));
        return memory.allocate(FilterReader.rootBytes(subFilters));
    }

    @Override
    public ExtendedType type() {
        return ExtendedTypes.ofCode(BloomType.CODE);
    }

    /// Returns a reader, which is valid until the next [#reserveSubFilters].
    FilterReader reader() {
        return new FilterReader(memory, root());
    }

    // ---- Changes. Only the reservation can fail, and it leaves the value as it is

    void reserveSubFilters(int more) {
        int count = reader().count();
        int old = root();
        if (memory.sizeOf(old) < FilterReader.rootBytes(count + more)) {
            int larger = allocateRoot(memory, count + more);
            memory.copy(memory.at(old), memory.at(larger), FilterReader.rootBytes(count));
            moveRoot(larger);
            memory.free(old);
        }
    }

    /// Appends a reserved sub-filter, and takes ownership of its bitmap.
    void append(Shape shape, int bitmap, long items) {
        int count = reader().count();
        long at = reader().subFilterAt(count);
        memory.willWrite(at, SUB_FILTER_BYTES);
        memory.putLong(at + CAPACITY_AT, shape.capacity());
        memory.putLong(at + ERROR_RATE_AT, Double.doubleToRawLongBits(shape.errorRate()));
        memory.putLong(at + BITS_PER_ITEM_AT, Double.doubleToRawLongBits(shape.bitsPerItem()));
        memory.putLong(at + BYTES_AT, shape.bytes());
        memory.putLong(at + ITEMS_AT, items);
        memory.putInt(at + HASHES_AT, shape.hashes());
        memory.putInt(at + BITMAP_AT, bitmap);
        setCount(count + 1);
    }

    /// Appends a reserved sub-filter by moving it out of `spare`, which holds it last.
    void appendLastOf(BloomFilter spare) {
        FilterReader from = spare.reader();
        int last = from.count() - 1;
        append(from.shape(last), from.bitmap(last).reference(), from.items(last));
        spare.setCount(last);
    }

    private void setCount(int count) {
        memory.willWrite(memory.at(root()) + COUNT_AT, Short.BYTES);
        memory.putShort(memory.at(root()) + COUNT_AT, (short) count);
    }

    /// Adds an item that the filter does not contain to the last sub-filter, which must not be full.
    void insert(ItemHash item) {
        FilterReader filter = reader();
        int last = filter.count() - 1;
        Bitmap bitmap = filter.bitmap(last);
        int hashes = filter.hashes(last);
        for (int i = 0; i < hashes; i++) {
            long bit = item.bit(i, bitmap.bytes() * Byte.SIZE);
            long at = bitmap.at(bit / Byte.SIZE);
            byte before = memory.getByte(at);
            if ((before & Bitmap.maskOf(bit)) == 0) {
                memory.willWrite(at, Byte.BYTES);
                memory.putByte(at, (byte) (before | Bitmap.maskOf(bit)));
            }
        }
        long itemsAt = filter.subFilterAt(last) + ITEMS_AT;
        memory.willWrite(itemsAt, Long.BYTES);
        memory.putLong(itemsAt, filter.items(last) + 1);
    }

    /// Overwrites part of a bitmap, which must be long enough, with an argument of a request.
    void overwrite(FilterReader.Place place, Request request, int index) {
        SharedBytes offHeap = request.offHeap(index);
        for (int done = 0; done < request.length(index); ) {
            long offset = place.offset() + done;
            int piece = Math.min(request.length(index) - done, place.bitmap().restOfSegment(offset));
            long at = place.bitmap().at(offset);
            memory.willWrite(at, piece);
            if (offHeap == null) {
                memory.copyIn(request.buffer(), request.offset(index) + done, at, piece);
            } else {
                memory.copy(memory.positionOf(offHeap) + done, at, piece);
            }
            done += piece;
        }
    }

    // ---- The operations of every value

    /// The number of segments, which is never 0 and measures the work of freeing the filter.
    @Override
    public long size() {
        FilterReader filter = reader();
        long segments = 0;
        for (int i = 0; i < filter.count(); i++) {
            segments += Bitmap.segmentsFor(filter.bitmap(i).bytes());
        }
        return segments;
    }

    @Override
    public boolean isLarge() {
        return size() > SEGMENTS_MOVED_PER_STEP;
    }

    @Override
    public long bytes(int samples) {
        FilterReader filter = reader();
        long bytes = memory.sizeOf(root());
        for (int i = 0; i < filter.count(); i++) {
            Bitmap bitmap = filter.bitmap(i);
            bytes += memory.sizeOf(bitmap.reference());
            if (bitmap.hasDirectory()) {
                int last = Bitmap.segmentsFor(bitmap.bytes()) - 1;
                bytes += (long) last * Bitmap.SEGMENT_BYTES + memory.sizeOf(memory.getInt(bitmap.entryAt(last)));
            }
        }
        return bytes;
    }

    @Override
    public BloomFilter copy() {
        FilterReader original = reader();
        memory.requireAffordable(bytes(0));
        BloomFilter copy = create(parts(), original.scales(), original.expansion(), original.count());
        try {
            for (int i = 0; i < original.count(); i++) {
                Bitmap bitmap = original.bitmap(i);
                copy.appendBuilt(original.shape(i), original.items(i), builder -> builder.appendFrom(bitmap));
            }
            return copy;
        } catch (MemoryRefusedException refused) {
            copy.discard();
            throw refused;
        }
    }

    /// Appends a reserved sub-filter with a new bitmap. If that fails, the filter stays as it is.
    ///
    /// @param nextSegment appends one segment
    void appendBuilt(Shape shape, long items, Consumer<BitmapBuilder> nextSegment) {
        BitmapBuilder builder = new BitmapBuilder(memory, shape.bytes());
        try {
            while (!builder.isComplete()) {
                nextSegment.accept(builder);
            }
            append(shape, builder.finish(), items);
        } finally {
            builder.discard();
        }
    }

    @Override
    public boolean freeIncrementally() {
        FilterReader filter = reader();
        long freedAt = memory.at(root()) + FREED_AT;
        int freed = memory.getInt(freedAt);
        int count = filter.count();
        for (int step = 0; step < SEGMENTS_FREED_PER_STEP && count > 0; step++) {
            Bitmap bitmap = filter.bitmap(count - 1);
            if (bitmap.hasDirectory() && freed < Bitmap.segmentsFor(bitmap.bytes())) {
                memory.free(memory.getInt(bitmap.entryAt(freed++)));
            } else {
                memory.free(bitmap.reference());
                freed = 0;
                count--;
            }
        }
        if (count == 0) {
            memory.free(root());
            return true;
        }
        setCount(count);
        putInt(freedAt, freed);
        return false;
    }

    /// The cursor counts the segments of all sub-filters.
    @Override
    public long compact(long from) {
        if (memory.isSparse(root())) {
            moveRoot(memory.move(root()));
        }
        FilterReader filter = reader();
        long end = from + SEGMENTS_MOVED_PER_STEP;
        long first = 0;
        for (int i = 0; i < filter.count(); i++) {
            int segments = Bitmap.segmentsFor(filter.bitmap(i).bytes());
            for (long next = Math.max(from, first); next < Math.min(end, first + segments); next++) {
                compactSegment(i, (int) (next - first));
            }
            first += segments;
        }
        return end < first ? end : 0;
    }

    private void compactSegment(int subFilter, int segment) {
        if (segment == 0) {
            moveIfSparse(reader().subFilterAt(subFilter) + BITMAP_AT);
        }
        Bitmap bitmap = reader().bitmap(subFilter);
        if (bitmap.hasDirectory()) {
            moveIfSparse(bitmap.entryAt(segment));
        }
    }

    private void moveIfSparse(long referenceAt) {
        int reference = memory.getInt(referenceAt);
        if (memory.isSparse(reference)) {
            putInt(referenceAt, memory.move(reference));
        }
    }

    private void putInt(long at, int value) {
        memory.willWrite(at, Integer.BYTES);
        memory.putInt(at, value);
    }
}
