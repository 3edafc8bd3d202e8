package io.redisreplicaset.datanode.engine;

import java.util.function.LongSupplier;

/// Whether the heap has room for something large at this moment.
///
/// Requests that wait, replies, changes, scripts and snapshots each have a bound, but the bounds add up to more than
/// the heap: seldom are two of them reached at once. Where they are, the later one is refused, since a process that
/// runs out of heap ends.
final class FreeHeap {
    /// For less than this nobody asks: it finds room in the part that is kept.
    static final int LARGE_BYTES = 1 << 20;

    /// This part stays for small things. It has the young generation in it, where no large array fits.
    private static final int KEPT_PART = 6;

    private static final long PAUSE_NANOS = 1_000_000_000;

    private final long keptBytes;
    private final LongSupplier free;
    private final Runnable collector;
    private boolean hasCollectedInVain;
    private long collectedNanos;

    FreeHeap(Runtime runtime) {
        this(
                runtime.maxMemory(),
                () -> runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory(),
                runtime::gc);
    }

    /// @param free bytes that are free, garbage not counted
    FreeHeap(long allBytes, LongSupplier free, Runnable collector) {
        this.keptBytes = allBytes / KEPT_PART;
        this.free = free;
        this.collector = collector;
    }

    /// Collects garbage before it says no, as the JVM would before it gives up.
    boolean has(long bytes) {
        if (bytes <= LARGE_BYTES || isFree(bytes)) {
            return true;
        }
        collector.run();
        return isFree(bytes);
    }

    /// The same for requests that add up, however small each is. Thousands of those may be refused in a row, so after a
    /// collection that has not helped there is none for them for a second.
    boolean hasForRequests(long bytes, long nowNanos) {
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
        return free.getAsLong() - keptBytes >= bytes;
    }
}
