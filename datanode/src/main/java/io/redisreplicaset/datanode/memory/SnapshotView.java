package io.redisreplicaset.datanode.memory;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/// A point-in-time view of the memory, for one thread other than the main thread. `package-info` explains why it is
/// correct.
///
/// Reads throw [SnapshotEndedException] once the main thread has ended the snapshot. Every returned value is consistent
/// with the snapshot, so a reader may follow any reference or length.
public final class SnapshotView implements DataReader {
    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle ENTRY = ValueLayout.JAVA_LONG.varHandle();

    private final MemorySegment data;
    private final MemorySegment directory;
    private final long snapshot;
    private final int unitShift;
    private final byte[] acrossBlocks = new byte[Long.BYTES];

    /// A sink for the reads of [#prefetch], which the JIT would otherwise eliminate.
    @SuppressWarnings("UnusedVariable")
    private long touched;

    SnapshotView(MemorySegment data, MemorySegment directory, int snapshot, int unitShift) {
        this.data = data;
        this.directory = directory;
        this.snapshot = snapshot;
        this.unitShift = unitShift;
    }

    @Override
    public long at(int reference) {
        return (reference & 0xFFFFFFFFL) << unitShift;
    }

    /// Checks whether the bytes just read at `at` may have been modified since the snapshot began.
    ///
    /// @return 0 if they are unchanged; otherwise the address of their copy-on-write copy, which must be read
    ///     instead
    private long imageOf(long at) {
        VarHandle.acquireFence(); // (4) the bytes first, then the checks
        long entry = (long) ENTRY.getOpaque(directory, at >>> CopyOnWriteBlocks.SHIFT << 3);
        checkStillRuns();
        if (entry >>> 32 > snapshot) {
            throw new SnapshotEndedException(); // (6) the check above may have been read before the entry
        }
        if (entry >>> 32 != snapshot) {
            return 0;
        }
        int image = (int) entry;
        if (image == 0) {
            throw new IllegalStateException(
                    "the snapshot references address " + at + ", which was free or detached when it began");
        }
        VarHandle.acquireFence(); // (5) the entry first, then what it leads to
        return ((long) image << CopyOnWriteBlocks.SHIFT) + (at & CopyOnWriteBlocks.SIZE - 1);
    }

    private void checkStillRuns() {
        if ((long) ENTRY.getOpaque(directory, 0L) != snapshot) {
            throw new SnapshotEndedException();
        }
    }

    private void checkCopyStillValid() {
        VarHandle.acquireFence();
        checkStillRuns();
    }

    @Override
    public byte getByte(long at) {
        byte value = data.get(ValueLayout.JAVA_BYTE, at);
        long image = imageOf(at);
        if (image != 0) {
            value = data.get(ValueLayout.JAVA_BYTE, image);
            checkCopyStillValid();
        }
        return value;
    }

    @Override
    public short getShort(long at) {
        return (short) getFew(at, Short.BYTES);
    }

    @Override
    public int getInt(long at) {
        if (isAcrossBlocks(at, Integer.BYTES)) {
            return (int) getFew(at, Integer.BYTES);
        }
        int value = data.get(INT, at);
        long image = imageOf(at);
        if (image != 0) {
            value = data.get(INT, image);
            checkCopyStillValid();
        }
        return value;
    }

    @Override
    public long getLong(long at) {
        if (isAcrossBlocks(at, Long.BYTES)) {
            return getFew(at, Long.BYTES);
        }
        long value = data.get(LONG, at);
        long image = imageOf(at);
        if (image != 0) {
            value = data.get(LONG, image);
            checkCopyStillValid();
        }
        return value;
    }

    private static boolean isAcrossBlocks(long at, int length) {
        return (at & CopyOnWriteBlocks.SIZE - 1) > CopyOnWriteBlocks.SIZE - length;
    }

    private long getFew(long at, int length) {
        copyOut(at, acrossBlocks, 0, length);
        return LittleEndian.getLong(acrossBlocks, 0);
    }

    @Override
    public void copyOut(long from, byte[] to, int offset, int length) {
        long at = from;
        int filled = offset;
        for (int left = length; left > 0; ) {
            int part = Math.min(left, CopyOnWriteBlocks.SIZE - (int) (at & CopyOnWriteBlocks.SIZE - 1));
            MemorySegment.copy(data, ValueLayout.JAVA_BYTE, at, to, filled, part);
            long image = imageOf(at);
            if (image != 0) {
                MemorySegment.copy(data, ValueLayout.JAVA_BYTE, image, to, filled, part);
                checkCopyStillValid();
            }
            at += part;
            filled += part;
            left -= part;
        }
    }

    @Override
    public void prefetch(int[] references, int from, int to) {
        long sum = 0;
        for (int i = from; i < to; i++) {
            // Prefetch two cache lines, because a snapshot reads each allocation in full. Do not cross a 64 KiB
            // boundary, since the memory after it may be inaccessible.
            long at = at(references[i]);
            sum += data.get(ValueLayout.JAVA_BYTE, at)
                    + data.get(ValueLayout.JAVA_BYTE, Math.min(at + Memory.CACHE_LINE_BYTES, at | (Spans.SIZE - 1)));
            sum += directory.get(ValueLayout.JAVA_BYTE, at >>> CopyOnWriteBlocks.SHIFT << 3);
        }
        touched = sum;
    }
}
