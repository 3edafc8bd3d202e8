package io.redisreplicaset.datanode.resp;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A large argument that was received outside the heap. Its first bytes are also in the request's buffer, which is
/// enough for messages and the slow log.
///
/// @param index its position in the request
/// @param prefixLength how many of its bytes are in the request's buffer
/// @param content all of its bytes; null if they were discarded for lack of memory
record OffHeapArgument(
        int index, int length, int prefixLength, @Nullable SharedBytes content) {
    SharedBytes bytes() {
        return Objects.requireNonNull(content, "a discarded argument was read");
    }

    /// The part of the argument that is stored only off-heap: everything after its first `prefixLength` bytes.
    SharedBytes suffix() {
        return bytes().slice(prefixLength, length - prefixLength);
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
