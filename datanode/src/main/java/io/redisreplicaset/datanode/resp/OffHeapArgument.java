package io.redisreplicaset.datanode.resp;

import io.redisreplicaset.datanode.buffer.ByteSink;
import io.redisreplicaset.datanode.buffer.SharedBytes;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A large argument that was received outside the heap. Its first bytes are also in the request's buffer, which is
/// enough for messages and the slow log.
///
/// @param index its position in the request
/// @param prefixLength how many of its bytes are in the request's buffer
/// @param content all of its bytes; null if they have moved to `moved`, or were discarded for lack of memory
/// @param moved all of its bytes on the heap; null before [#movedToArray]
@SuppressWarnings("ArrayRecordComponent") // the array field is safe: never modified, and equals() is unused
record OffHeapArgument(
        int index, int length, int prefixLength, @Nullable SharedBytes content, byte @Nullable [] moved) {
    OffHeapArgument(int index, int length, int prefixLength, @Nullable SharedBytes content) {
        this(index, length, prefixLength, content, null);
    }

    boolean isDiscarded() {
        return content == null && moved == null;
    }

    ByteBuffer view() {
        return moved == null ? bytes().asByteBuffer() : ByteBuffer.wrap(moved);
    }

    /// Copies the content to the heap, and releases it.
    OffHeapArgument movedToArray() {
        byte[] array = new byte[length];
        bytes().copyOut(0, array, 0, length);
        release();
        return new OffHeapArgument(index, length, prefixLength, null, array);
    }

    SharedBytes bytes() {
        return Objects.requireNonNull(content, "a discarded argument was read");
    }

    /// Writes the part that is not in the request's buffer: everything after its first `prefixLength` bytes.
    void writeSuffix(ByteSink sink) {
        if (moved == null) {
            sink.append(bytes().slice(prefixLength, length - prefixLength));
        } else {
            sink.append(moved, prefixLength, length - prefixLength);
        }
    }

    OffHeapArgument withoutContent() {
        return new OffHeapArgument(index, length, prefixLength, null);
    }

    void retain() {
        if (content != null) {
            content.retain();
        }
    }

    void release() {
        if (content != null) {
            content.release();
        }
    }
}
