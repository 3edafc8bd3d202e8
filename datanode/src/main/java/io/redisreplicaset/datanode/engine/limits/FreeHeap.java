package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.heap.GcBackoff;
import io.redisreplicaset.datanode.heap.JavaHeap;

/// Checks whether a large allocation currently fits in the Java heap.
///
/// Requests, replies, replication buffers, scripts and snapshots each have their own limit. Those limits add up to more
/// than the heap, because they are rarely reached together. When they are, this check rejects the allocation, since
/// running out of heap would end the process.
public final class FreeHeap {
    /// Allocations up to this size are not checked: they fit in the reserved part of the heap.
    public static final int LARGE_BYTES = 1 << 20;

    private final JavaHeap heap;
    private final GcBackoff smallRequests;

    FreeHeap(JavaHeap heap) {
        this.heap = heap;
        this.smallRequests = new GcBackoff(heap);
    }

    /// Whether `bytes` fit in the heap, after a GC if needed.
    boolean has(long bytes) {
        return bytes <= LARGE_BYTES || heap.ensureFree(bytes + heap.reservedBytes());
    }

    /// Like [#has], but regardless of the pause budget, because clients are disconnected if this returns false.
    boolean hasForStream(long bytes) {
        heap.expectGarbage();
        return has(bytes);
    }

    /// Whether the heap has space for `bytes` of client requests. Small requests are checked too, since they add up.
    boolean hasForRequests(long bytes) {
        return bytes > LARGE_BYTES ? has(bytes) : smallRequests.ensureFree(bytes + heap.reservedBytes());
    }
}
