package io.redisreplicaset.datanode.server.process;

import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.heap.HeapSize;
import io.redisreplicaset.datanode.heap.JavaHeap;

/// Triggers a JVM garbage collection to free the heap that large requests and replies have used. Otherwise the JVM
/// would grow the heap up to `-Xmx` and never return it to the OS.
///
/// A collection pauses all clients, for about 20 ms with little live data. So it runs in only two cases:
/// - There is a lot to free.
/// - Heap usage has stopped changing. These collections take at most 1/1000 of the time.
public final class GcTrigger implements EventLoopTask {
    /// A heap up to this size is not shrunk.
    private static final long SMALL_BYTES = 64L << 20;

    /// A GC is forced as soon as heap usage has grown by more than this since the last forced GC, and has also doubled.
    private static final long MAX_GARBAGE_BYTES = Math.min(256L << 20, HeapSize.NOMINAL_BYTES / 2);

    /// Heap usage counts as stable while it varies by no more than this. The value is larger than the JVM's young
    /// generation, so ordinary short-lived objects do not count as a change.
    private static final long GROWTH_BYTES = 16L << 20;

    private static final long STABLE_NANOS = 10_000_000_000L;

    private static final int GC_INTERVAL_FACTOR = 1000;

    /// Without `-XX:-ShrinkHeapInSteps`, the JVM needs four collections in a row to return all free memory.
    private static final int SHRINKING_STEPS = 4;

    /// The JVM shrinks the heap only if it is more than this many times larger than the live objects.
    private static final int FREE_FACTOR = 4;

    private final JavaHeap heap;
    private final long smallBytes;
    private long stableNanos = STABLE_NANOS;
    private long liveBytes;
    private long stableBytes;
    private long stableSinceNanos;
    private int shrinkCollections;

    public GcTrigger(JavaHeap heap) {
        this.heap = heap;
        // The heap's size at startup is `-Xms`. The JVM never shrinks it below that, so do not try.
        this.smallBytes = Math.max(SMALL_BYTES, heap.committedBytes());
    }

    @Override
    public void tick(long nowNanos) {
        if (!heap.hasPauseBudget()) {
            return;
        }
        long usedBytes = heap.usedBytes();
        if (Math.abs(usedBytes - stableBytes) > GROWTH_BYTES) {
            stableBytes = usedBytes;
            stableSinceNanos = nowNanos;
            shrinkCollections = 0;
        }
        if (usedBytes - liveBytes > Math.max(MAX_GARBAGE_BYTES, liveBytes)) {
            collect(nowNanos);
        } else if (nowNanos - stableSinceNanos >= stableNanos && shrinkCollections < SHRINKING_STEPS && mayShrink()) {
            shrinkCollections++;
            collect(nowNanos);
        }
    }

    /// Whether a GC might shrink the heap. One GC is always tried, because it reveals how much of the heap is in
    /// use. If that is a large part, as with many clients, no more are tried.
    private boolean mayShrink() {
        return heap.committedBytes() > Math.max(smallBytes, shrinkCollections == 0 ? 0 : liveBytes * FREE_FACTOR);
    }

    private void collect(long nowNanos) {
        stableNanos = Math.max(STABLE_NANOS, heap.collect() * GC_INTERVAL_FACTOR);
        liveBytes = heap.usedBytes();
        stableBytes = liveBytes;
        stableSinceNanos = nowNanos;
    }
}
