package io.redisreplicaset.datanode.resp;

import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.buffer.ByteSink;
import io.redisreplicaset.datanode.buffer.Chunks;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The growable, reusable buffer of a [RespWriter], and its size limits. It is a superclass so that encoding a reply
/// needs no further indirection.
///
/// A writer with a [BufferMemory] keeps only the end of a large output in that buffer. It *seals* the rest into
/// [Chunks], and refers to large values instead of copying them.
public abstract sealed class RespBuffer permits RespWriter {
    /// The largest buffer retained between replies. A larger one is released.
    private static final int KEPT_BYTES = 1024 * 1024;

    /// The maximum length of a Java array.
    static final int MAX_BYTES = Integer.MAX_VALUE - 8;

    /// A reply up to this size (a number, an id or `OK`) is allowed however much output is buffered, so that a command
    /// that has modified data can always reply.
    private static final int SMALL_BYTES = 128;

    /// Extra space added when a small reply pushes the buffer past its size limit. Without it, every further small
    /// reply would copy the whole buffer again.
    private static final int SPARE_BYTES = 1024 * 1024;

    private final int maxBytes;
    private final @Nullable BufferMemory memory;

    /// The current reply may always grow up to this buffer position, whatever the size limits. This ensures that a
    /// short reply such as `OK` never fails.
    private long smallEnd = SMALL_BYTES;

    /// The current reply fails with an exception if the buffer would have to grow beyond this size.
    private int replyLimitBytes;

    byte[] buffer;
    int length;

    /// The output before [#buffer]. Null if this writer keeps all output there, or discards it.
    private final @Nullable Chunks sealed;

    private int sealedLength;
    boolean discards;

    RespBuffer(int initialBytes, int maxBytes, @Nullable BufferMemory memory) {
        this.memory = memory;
        this.sealed = memory == null ? null : new Chunks(memory);
        this.buffer = new byte[initialBytes];
        this.maxBytes = maxBytes;
        this.replyLimitBytes = maxBytes;
    }

    /// Whether [#buffer] holds the whole output. Otherwise it must be read with [#writeTo].
    public boolean isContiguous() {
        return sealedLength == 0;
    }

    public void writeTo(ByteSink sink) {
        if (sealed != null) {
            sealed.writeTo(sink);
        }
        sink.append(buffer, 0, length);
    }

    /// Moves the output off the heap if there is memory, so that all its receivers can share one copy.
    public void share() {
        if (memory == null || sealed == null || length < Chunks.MIN_OFF_HEAP_BYTES) {
            return;
        }
        Chunks shared = Chunks.offHeap(memory);
        if (shared.tryAppend(buffer, 0, length)) {
            sealed.takeFrom(shared);
            sealedLength += length;
            length = 0;
        }
    }

    /// Checks that `bytes` more fit within the reply size limit.
    ///
    /// @throws RespOverflowException the reply would be too large with `bytes` more
    private void requireWithinLimit(long bytes) {
        if (length() + bytes > replyLimitBytes) {
            throw new RespOverflowException(length() + bytes, replyLimitBytes);
        }
    }

    /// Starts a new reply and sets its size limit. Writing throws [RespOverflowException] if the buffer must grow
    /// beyond `bytes` or this writer's maximum size. Very short replies are always allowed.
    ///
    /// @param bytes the limit for all buffered output, including earlier replies
    public void begin(int bytes) {
        int max = Math.min(maxBytes, bytes);
        smallEnd = (long) length() + SMALL_BYTES;
        replyLimitBytes = (int) Math.min(MAX_BYTES, Math.max(max, smallEnd));
    }

    /// Starts output that is exempt from the size limits, and goes to the heap if there is no other memory.
    public void beginUnlimited() {
        replyLimitBytes = MAX_BYTES;
        smallEnd = MAX_BYTES;
    }

    /// Exempts one write from the size limits.
    void writeUnlimited(Runnable write) {
        int max = replyLimitBytes;
        beginUnlimited();
        write.run();
        smallEnd = (long) length() + SMALL_BYTES;
        replyLimitBytes = max;
    }

    /// Reserves buffer space for a reply. A command calls this before it modifies data, so that its reply cannot
    /// fail afterwards.
    ///
    /// @throws RespOverflowException if the space is not available
    public void reserve(long bytes) {
        if (buffer.length - length < bytes) {
            grow(bytes);
        }
    }

    public byte[] buffer() {
        return buffer;
    }

    /// The size of the whole output.
    public int length() {
        return sealedLength + length;
    }

    /// Discards the output after `mark`.
    public void truncate(int mark) {
        if (mark < sealedLength) {
            sealedLength = mark;
            if (sealed != null) {
                sealed.truncate(mark);
            }
        }
        length = mark - sealedLength;
    }

    /// Empties the writer and releases an oversized buffer.
    public void clear() {
        truncate(0);
        if (buffer.length > KEPT_BYTES) {
            buffer = new byte[16 * 1024];
        }
    }

    public byte[] toBytes() {
        if (isContiguous()) {
            return Arrays.copyOf(buffer, length);
        }
        byte[] all = new byte[length()];
        writeTo(ByteBuffer.wrap(all)::put);
        return all;
    }

    public void raw(byte[] bytes) {
        raw(bytes, 0, bytes.length);
    }

    public void raw(byte[] bytes, int offset, int count) {
        if (buffer.length - length < count && sealOrGrow(bytes, offset, count)) {
            return;
        }
        System.arraycopy(bytes, offset, buffer, length, count);
        length += count;
    }

    /// Writes content of a bulk string.
    public void raw(SharedBytes bytes) {
        if (seals()) {
            requireWithinLimit(bytes.length());
            sealBuffer(bytes.length());
            if (sealed != null) {
                sealed.append(bytes);
            }
            sealedLength += bytes.length();
        } else {
            ensure(bytes.length() + 2);
            bytes.copyOut(0, buffer, length, bytes.length());
            length += bytes.length();
        }
    }

    /// A sink that appends to this writer.
    public ByteSink asSink() {
        return new ByteSink() {
            @Override
            public void append(byte[] bytes, int offset, int count) {
                raw(bytes, offset, count);
            }

            @Override
            public void append(SharedBytes bytes) {
                raw(bytes);
            }
        };
    }

    /// Moves a header that was just appended at position `end` to position `mark`, in front of the content that it
    /// describes.
    void putBefore(int mark, int end) {
        byte[] header = Arrays.copyOfRange(buffer, end - sealedLength, length);
        int at = mark - sealedLength;
        if (at >= 0) {
            System.arraycopy(buffer, at, buffer, at + header.length, end - mark);
            System.arraycopy(header, 0, buffer, at, header.length);
        } else if (sealed != null) {
            sealed.insert(mark, header);
            sealedLength += header.length;
            length -= header.length;
        }
    }

    /// Keeps the next `bytes` in one piece for [#putBefore], and returns their position.
    int beginHeader(int bytes) {
        if (seals()) {
            ensure(bytes);
        }
        return length();
    }

    void ensure(int more) {
        if (buffer.length - length < more) {
            grow(more);
        }
    }

    private void grow(long more) {
        requireWithinLimit(more);
        if (seals() && length + more > KEPT_BYTES) {
            sealBuffer(more);
        }
        long needed = length + more;
        // A reservation that keeps growing must not seal a few bytes each time.
        if (needed <= buffer.length && more <= Math.max(KEPT_BYTES, buffer.length / 2)) {
            return;
        }
        long doubled = Math.min(buffer.length * 2L, seals() && needed <= KEPT_BYTES ? KEPT_BYTES : MAX_BYTES);
        long wanted = needed <= maxBytes
                ? Math.min(maxBytes, Math.max(needed, doubled))
                : Math.min(MAX_BYTES, needed + SPARE_BYTES);
        if (wanted > KEPT_BYTES && !isSmall(more) && memory != null && !memory.reserveHeap(wanted)) {
            throw new RespOverflowException(length() + more, length());
        }
        buffer = Arrays.copyOf(buffer, (int) wanted);
    }

    private boolean seals() {
        return sealed != null || discards;
    }

    private boolean isSmall(long more) {
        return length() + more <= smallEnd;
    }

    /// Seals bytes that are too many for the buffer, or else makes space for them there.
    ///
    /// @return whether they were sealed
    private boolean sealOrGrow(byte[] bytes, int offset, int count) {
        if (!seals() || count < KEPT_BYTES) {
            grow(count);
            return false;
        }
        requireWithinLimit(count);
        sealBuffer(count);
        seal(bytes, offset, count, count);
        return true;
    }

    private void sealBuffer(long more) {
        seal(buffer, 0, length, more);
        length = 0;
    }

    /// @param more the bytes that the caller is about to write
    private void seal(byte[] bytes, int offset, int count, long more) {
        if (sealed != null && isSmall(more)) {
            sealed.append(bytes, offset, count);
        } else if (sealed != null && !sealed.tryAppend(bytes, offset, count)) {
            throw new RespOverflowException(length() + more, length());
        }
        sealedLength += count;
    }
}
