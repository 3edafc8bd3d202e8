package io.redisreplicaset.datanode.engine.limits;

import java.util.function.LongSupplier;

/// Checks whether a large allocation currently fits in the Java heap.
///
/// Requests, replies, replication buffers, scripts and snapshots each have their own limit. Those limits add up to more
/// than the heap, because they are rarely reached together. When they are, this check rejects the allocation, since
/// running out of heap would end the process.
public final class FreeHeap {
    /// Allocations up to this size are not checked: they fit in the reserved part of the heap.
    public static final int LARGE_BYTES = 1 << 20;

    /// 1/6 of the heap is reserved for small objects. It includes the young generation, where no large array fits.
    private static final int RESERVE_DIVISOR = 6;

    private static final long PAUSE_NANOS = 1_000_000_000;

    private final long reservedBytes;
    private final LongSupplier free;
    private final Runnable collector;
    private boolean hasCollectedInVain;
    private long collectedNanos;

    public FreeHeap(Runtime runtime) {
        this(
                runtime.maxMemory(),
                () -> runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory(),
                runtime::gc);
    }

    /// @param free supplies the free heap bytes, counting uncollected garbage as used
    FreeHeap(long allBytes, LongSupplier free, Runnable collector) {
        this.reservedBytes = allBytes / RESERVE_DIVISOR;
        this.free = free;
        this.collector = collector;
    }

    /// Whether `bytes` fit in the heap. Runs a GC before returning false, as the JVM would before failing.
    boolean has(long bytes) {
        if (bytes <= LARGE_BYTES || isFree(bytes)) {
            return true;
        }
        collector.run();
        return isFree(bytes);
    }

    /// Whether the heap has space for `bytes` of client requests. Small requests are checked too, since they add
    /// up. If a GC frees too little, small requests trigger no further GC for one second, because thousands of them
    /// may follow.
    public boolean hasForRequests(long bytes, long nowNanos) {
        if (bytes > LARGE_BYTES) {
            return has(bytes);
        }
        if (!isFree(bytes) && (!hasCollectedInVain || nowNanos - collectedNanos >= PAUSE_NANOS)) {
            collector.run();
            collectedNanos = nowNanos;
            hasCollectedInVain = !isFree(bytes);
        }
        return isFree(bytes);
    }

    private boolean isFree(long bytes) {
        return free.getAsLong() - reservedBytes >= bytes;
    }
}
