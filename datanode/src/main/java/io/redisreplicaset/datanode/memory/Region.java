package io.redisreplicaset.datanode.memory;

import io.netty.util.internal.PlatformDependent;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.util.Objects;

/// Bounds-checked, little-endian access to a part of the [AddressSpace]. Only for the thread that closes it.
///
/// Each access through a [MemorySegment] is a chain of dozens of calls, which is slow until the JIT has inlined it,
/// and slow to inline. So this class accesses memory the way Netty's buffers do, if the JVM allows that.
final class Region {
    private static final boolean IS_DIRECT = PlatformDependent.hasUnsafe()
            && PlatformDependent.isUnaligned()
            && ByteOrder.nativeOrder().equals(ByteOrder.LITTLE_ENDIAN);

    private static final ValueLayout.OfByte BYTE = ValueLayout.JAVA_BYTE;
    private static final ValueLayout.OfShort SHORT =
            ValueLayout.JAVA_SHORT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);

    private final MemorySegment segment;
    private final long base;
    private long size;

    Region(MemorySegment segment) {
        this.segment = segment;
        this.base = segment.address();
        this.size = segment.byteSize();
    }

    /// Makes further accesses fail. Must precede the unmapping of the segment.
    void close() {
        size = 0;
    }

    byte getByte(long at) {
        return IS_DIRECT ? PlatformDependent.getByte(address(at, Byte.BYTES)) : segment.get(BYTE, at);
    }

    void putByte(long at, byte value) {
        if (IS_DIRECT) {
            PlatformDependent.putByte(address(at, Byte.BYTES), value);
        } else {
            segment.set(BYTE, at, value);
        }
    }

    short getShort(long at) {
        return IS_DIRECT ? PlatformDependent.getShort(address(at, Short.BYTES)) : segment.get(SHORT, at);
    }

    void putShort(long at, short value) {
        if (IS_DIRECT) {
            PlatformDependent.putShort(address(at, Short.BYTES), value);
        } else {
            segment.set(SHORT, at, value);
        }
    }

    int getInt(long at) {
        return IS_DIRECT ? PlatformDependent.getInt(address(at, Integer.BYTES)) : segment.get(INT, at);
    }

    void putInt(long at, int value) {
        if (IS_DIRECT) {
            PlatformDependent.putInt(address(at, Integer.BYTES), value);
        } else {
            segment.set(INT, at, value);
        }
    }

    long getLong(long at) {
        return IS_DIRECT ? PlatformDependent.getLong(address(at, Long.BYTES)) : segment.get(LONG, at);
    }

    void putLong(long at, long value) {
        if (IS_DIRECT) {
            PlatformDependent.putLong(address(at, Long.BYTES), value);
        } else {
            segment.set(LONG, at, value);
        }
    }

    void copyOut(long from, byte[] to, int offset, int length) {
        if (IS_DIRECT) {
            Objects.checkFromIndexSize(offset, length, to.length);
            PlatformDependent.copyMemory(address(from, length), to, offset, length);
        } else {
            MemorySegment.copy(segment, BYTE, from, to, offset, length);
        }
    }

    void copyIn(byte[] from, int offset, long to, int length) {
        if (IS_DIRECT) {
            Objects.checkFromIndexSize(offset, length, from.length);
            PlatformDependent.copyMemory(from, offset, address(to, length), length);
        } else {
            MemorySegment.copy(from, offset, segment, BYTE, to, length);
        }
    }

    /// The ranges may overlap.
    void copy(long from, long to, long length) {
        if (IS_DIRECT) {
            PlatformDependent.copyMemory(address(from, length), address(to, length), length);
        } else {
            MemorySegment.copy(segment, from, segment, to, length);
        }
    }

    void fill(long at, long length, byte value) {
        if (IS_DIRECT) {
            PlatformDependent.setMemory(address(at, length), length, value);
        } else {
            segment.asSlice(at, length).fill(value);
        }
    }

    private long address(long at, long length) {
        if ((at | length) < 0 || at > size - length) {
            throw invalid(at, length);
        }
        return base + at;
    }

    private RuntimeException invalid(long at, long length) {
        return size == 0
                ? new IllegalStateException("the memory is closed")
                : new IndexOutOfBoundsException(length + " bytes at " + at + " are outside a region of " + size);
    }
}
