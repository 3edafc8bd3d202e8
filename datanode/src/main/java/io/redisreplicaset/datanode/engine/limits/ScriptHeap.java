package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.engine.port.Clock;
import java.util.function.LongSupplier;

/// Limits the Java heap that scripts may use, so that a script fails before heap exhaustion ends the process.
public final class ScriptHeap {
    /// If less than 1/3 of the heap appears free, run a GC first to find out how much really is.
    private static final int GC_THRESHOLD_DIVISOR = 3;

    /// 1/6 of the heap is reserved for the rest of the server.
    private static final int RESERVE_DIVISOR = 6;

    /// A script is granted 1/4 of the free heap at a time, which leaves space for copies of what it allocates.
    private static final int GRANT_DIVISOR = 4;

    /// The backoff after a GC that did not help, since each GC pauses the whole server.
    private static final long PAUSE_NANOS = 1_000_000_000;

    private final long all;
    private final LongSupplier free;
    private final Runnable collector;
    private final LongSupplier nanos;
    private boolean hasCollected;
    private long collectedNanos;
    private long freeOnceCollected;

    /// Whether the running script has been granted memory.
    private boolean hasGranted;

    /// Whether the running script may have filled the heap: it got memory at first, and was denied more later.
    private boolean isFilledByScript;

    public ScriptHeap(Runtime runtime, Clock clock) {
        this(
                runtime.maxMemory(),
                () -> runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory(),
                runtime::gc,
                clock::nanos);
    }

    /// @param all the heap size in bytes
    /// @param free supplies the free heap bytes, counting uncollected garbage as used
    ScriptHeap(long all, LongSupplier free, Runnable collector, LongSupplier nanos) {
        this.all = all;
        this.free = free;
        this.collector = collector;
        this.nanos = nanos;
    }

    /// The bytes that the script may allocate; less than `wanted` if the heap is too full.
    public long grant(long wanted) {
        if (wanted > all / GRANT_DIVISOR) {
            return 0;
        }
        long present = free.getAsLong();
        boolean isCertain = present >= all / GC_THRESHOLD_DIVISOR && granted(present) >= wanted;
        if (!isCertain && mayCollect(present, wanted)) {
            collector.run();
            present = free.getAsLong();
            hasCollected = true;
            collectedNanos = nanos.getAsLong();
            freeOnceCollected = present;
        }
        boolean isEnough = has(present, wanted);
        isFilledByScript |= hasGranted && !isEnough;
        hasGranted |= isEnough;
        return granted(present);
    }

    /// Resets the GC backoff if the finished script had filled the heap, since its memory is now garbage.
    public void scriptIsOver() {
        hasCollected &= !isFilledByScript;
        hasGranted = false;
        isFilledByScript = false;
    }

    /// Whether a GC may run now. Within a second of the last GC, another runs only if it is likely to help:
    /// `wanted` bytes do not fit now, but did fit right after that GC.
    private boolean mayCollect(long present, long wanted) {
        boolean isRecent = hasCollected && nanos.getAsLong() - collectedNanos < PAUSE_NANOS;
        return !isRecent || (!has(present, wanted) && has(freeOnceCollected, wanted));
    }

    private boolean has(long bytes, long wanted) {
        long granted = granted(bytes);
        return granted > 0 && granted >= wanted;
    }

    private long granted(long bytes) {
        return bytes < all / RESERVE_DIVISOR ? 0 : bytes / GRANT_DIVISOR;
    }
}
