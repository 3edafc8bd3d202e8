package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.heap.GcBackoff;
import io.redisreplicaset.datanode.heap.JavaHeap;

/// Keeps allocations below the maximum size of the Java heap, where they would end the process. That maximum matters
/// only with a user's `-Xmx`, or without a memory limit: see [HeapSize].

final class HeapCap {
    private final JavaHeap heap;
    private final GcBackoff smallRequests;

    HeapCap(JavaHeap heap) {
        this.heap = heap;
        this.smallRequests = new GcBackoff(heap);
    }

    /// Whether `bytes` fit in the heap, after a GC if needed.
    boolean has(long bytes) {
        long wanted = bytes + heap.reservedBytes();
        return bytes > SharedBytes.MIN_BYTES ? heap.ensureFree(wanted) : smallRequests.ensureFree(wanted);
    }

    /// Like [#has], but regardless of the pause budget, because clients are disconnected if this returns false.
    boolean hasForStream(long bytes) {
        smallRequests.reset();
        return has(bytes);
    }
}
