package io.redisreplicaset.datanode.buffer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledDirectByteBuf;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// A reference-counted buffer outside the Java heap. Its contents never change once it is shared, so any thread may
/// read and release it.
///
/// A method that receives a buffer must call [#retain] to keep it after returning.
public final class SharedBytes {
    /// Values of at least this size are kept off-heap and passed by reference. Smaller values are cheaper to copy.
    public static final int MIN_BYTES = 1 << 20;

    /// Allocates uninitialized off-heap buffers. The caller fills each buffer and must release it.
    @FunctionalInterface
    public interface Source {
        /// Allocates a buffer of `length` bytes, or returns null if there is not enough memory.
        @Nullable
        SharedBytes allocate(int length);

        /// Whether to put off the allocation. The source then pauses the input, and is asked again when more arrives.
        default boolean defers(int length) {
            return false;
        }

        static Source of(Source allocator, IntPredicate defers) {
            return new Source() {
                @Override
                public @Nullable SharedBytes allocate(int length) {
                    return allocator.allocate(length);
                }

                @Override
                public boolean defers(int length) {
                    return defers.test(length);
                }
            };
        }
    }

    private final MemorySegment segment;
    private final AtomicInteger holders;
    private final Runnable onReleased;
    private final boolean isChunk;

    /// Wraps a memory segment, starting with one reference.
    ///
    /// @param onReleased runs on the thread that releases the last reference
    public SharedBytes(MemorySegment segment, Runnable onReleased) {
        this(segment, new AtomicInteger(1), onReleased, false);
    }

    /// Wraps a chunk of a [BufferMemory], starting with one reference.
    public static SharedBytes chunk(ByteBuffer bytes, Runnable onReleased) {
        return new SharedBytes(MemorySegment.ofBuffer(bytes), new AtomicInteger(1), onReleased, true);
    }

    private SharedBytes(MemorySegment segment, AtomicInteger holders, Runnable onReleased, boolean isChunk) {
        this.isChunk = isChunk;
        this.segment = segment;
        this.holders = holders;
        this.onReleased = onReleased;
    }

    public int length() {
        return (int) segment.byteSize();
    }

    public long address() {
        return segment.address();
    }

    /// Whether these bytes exist only for buffers. Others are a value that the data set may hold too.
    public boolean isChunk() {
        return isChunk;
    }

    /// Whether these bytes are in a file of the [Spill].
    public boolean isOnDisk() {
        return segment.isMapped();
    }

    /// Returns a view of a range of these bytes. The view and this instance share one reference count.
    public SharedBytes slice(int from, int length) {
        return new SharedBytes(segment.asSlice(from, length), holders, onReleased, isChunk);
    }

    public void copyIn(byte[] source, int offset, int to, int length) {
        MemorySegment.copy(source, offset, liveSegment(), ValueLayout.JAVA_BYTE, to, length);
    }

    public void copyOut(int from, byte[] target, int offset, int length) {
        MemorySegment.copy(liveSegment(), ValueLayout.JAVA_BYTE, from, target, offset, length);
    }

    /// Wraps these bytes in a `ByteBuffer`, without copying. It is valid until the caller releases this object.
    public ByteBuffer asByteBuffer() {
        return liveSegment().asByteBuffer();
    }

    /// A Netty view of a range. It holds a reference until it is released.
    public ByteBuf retainedByteBuf(int from, int length) {
        return retainedByteBuf(from, length, () -> {});
    }

    /// Returns a Netty view of a range, and retains this buffer until the view is released.
    ///
    /// @param onViewReleased runs on the thread that releases the view
    public ByteBuf retainedByteBuf(int from, int length, Runnable onViewReleased) {
        retain();
        ByteBuffer range = segment.asSlice(from, length).asByteBuffer();
        return new UnpooledDirectByteBuf(UnpooledByteBufAllocator.DEFAULT, range, length) {
            @Override
            protected void deallocate() {
                super.deallocate();
                SharedBytes.this.release();
                onViewReleased.run();
            }
        };
    }

    public void retain() {
        requireHeld(holders.getAndIncrement());
    }

    public void release() {
        int before = holders.getAndDecrement();
        requireHeld(before);
        if (before == 1) {
            onReleased.run();
        }
    }

    private MemorySegment liveSegment() {
        requireHeld(holders.get());
        return segment;
    }

    private static void requireHeld(int holders) {
        if (holders <= 0) {
            throw new IllegalStateException("shared bytes were used after their last release");
        }
    }
}
