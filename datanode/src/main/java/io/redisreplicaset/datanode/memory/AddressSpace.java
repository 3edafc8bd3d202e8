package io.redisreplicaset.datanode.memory;

import java.lang.foreign.MemorySegment;
import java.util.function.LongFunction;

/// The virtual memory reserved for the data set. It has three sections: the data, the allocator's metadata, and the
/// index of copy-on-write copies. All three are made accessible step by step as the data grows.
final class AddressSpace implements AutoCloseable {
    /// As the data grows, reserved address space is made accessible in steps of this many bytes.
    private static final long STEP = 64L << 20;

    private final Reservation reservation;
    private final MemorySegment data;
    private final MemorySegment spans;
    private final MemorySegment directory;
    private final Region dataRegion;
    private final Region spansRegion;
    private long opened;

    /// @param capacity the bytes to reserve for data; rounded up to a multiple of 64 MiB, or of 64 KiB for
    ///     capacities below 64 MiB
    AddressSpace(long capacity, LongFunction<Reservation> source) {
        long dataBytes = up(capacity, capacity > STEP ? STEP : Spans.SIZE);
        long spanBytes = up((dataBytes >>> Spans.SHIFT) * SpanTable.ENTRY, Spans.SIZE);
        long directoryBytes = up((dataBytes >>> CopyOnWriteBlocks.SHIFT) * Long.BYTES, Spans.SIZE);
        this.reservation = source.apply(dataBytes + spanBytes + directoryBytes);
        this.data = reservation.segment().asSlice(0, dataBytes);
        this.spans = reservation.segment().asSlice(dataBytes, spanBytes);
        this.directory = reservation.segment().asSlice(dataBytes + spanBytes, directoryBytes);
        this.dataRegion = new Region(data);
        this.spansRegion = new Region(spans);
    }

    private static long up(long bytes, long unit) {
        return (bytes + unit - 1) / unit * unit;
    }

    MemorySegment data() {
        return data;
    }

    Region dataRegion() {
        return dataRegion;
    }

    Region spans() {
        return spansRegion;
    }

    MemorySegment directory() {
        return directory;
    }

    /// How many bytes of the address space reserved for data have been made accessible so far.
    long opened() {
        return opened;
    }

    boolean isFullyOpen() {
        return opened == data.byteSize();
    }

    /// Makes the next 64 MiB of the reserved address space accessible.
    ///
    /// @throws MemoryRefusedException if no reserved space is left, or the OS refuses
    void openStep() {
        if (isFullyOpen()) {
            throw new MemoryRefusedException("all " + data.byteSize() + " bytes reserved for data are in use");
        }
        long length = Math.min(STEP, data.byteSize() - opened);
        open(0, opened, length);
        open(data.byteSize(), (opened >>> Spans.SHIFT) * SpanTable.ENTRY, (length >>> Spans.SHIFT) * SpanTable.ENTRY);
        open(
                data.byteSize() + spans.byteSize(),
                (opened >>> CopyOnWriteBlocks.SHIFT) * Long.BYTES,
                (length >>> CopyOnWriteBlocks.SHIFT) * Long.BYTES);
        opened += length;
    }

    private void open(long section, long offset, long length) {
        reservation.open(section + offset, length);
    }

    void prefault(long offset, long length) {
        reservation.prefault(offset, length);
    }

    void releasePages(long offset, long length) {
        reservation.releasePages(offset, length);
    }

    @Override
    public void close() {
        dataRegion.close();
        spansRegion.close();
        reservation.close();
    }
}
