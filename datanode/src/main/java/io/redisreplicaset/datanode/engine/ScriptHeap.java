package io.redisreplicaset.datanode.engine;

import java.util.function.LongSupplier;

/// How much of the Java heap scripts may take. A process that runs out of it ends, so a script is refused before.
final class ScriptHeap {
    /// Below this part of the heap, what is free counts only after garbage was collected.
    private static final int CERTAIN_PART = 3;

    /// This part stays for everybody else.
    private static final int KEPT_PART = 6;

    /// A script may take this part of what is free before it asks again: what it makes of it has room, too.
    private static final int GRANTED_PART = 4;

    /// To collect garbage stops everybody. Where it has not helped, it is not tried again for so long.
    private static final long PAUSE_NANOS = 1_000_000_000;

    private final long all;
    private final LongSupplier free;
    private final Runnable collector;
    private final LongSupplier nanos;
    private boolean hasCollected;
    private long collectedNanos;
    private long freeOnceCollected;

    /// The running script was given room.
    private boolean hasGranted;

    /// It was refused more after that: it may be the one that has filled the heap.
    private boolean isFilledByScript;

    ScriptHeap(Runtime runtime, Clock clock) {
        this(
                runtime.maxMemory(),
                () -> runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory(),
                runtime::gc,
                clock::nanos);
    }

    /// @param all bytes of the heap
    /// @param free those that are free, garbage not counted
    ScriptHeap(long all, LongSupplier free, Runnable collector, LongSupplier nanos) {
        this.all = all;
        this.free = free;
        this.collector = collector;
        this.nanos = nanos;
    }

    /// Bytes that may be taken; fewer than `wanted` where there are not so many.
    long room(long wanted) {
        if (wanted > all / GRANTED_PART) {
            return 0;
        }
        long present = free.getAsLong();
        boolean isCertain = present >= all / CERTAIN_PART && granted(present) >= wanted;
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

    /// What the script held is garbage now: a collection that it kept from helping does not count against the next one.
    void scriptIsOver() {
        hasCollected &= !isFilledByScript;
        hasGranted = false;
        isFilledByScript = false;
    }

    /// Shortly after a collection another one helps only where what was free then would do, and what is free now
    /// does not.
    private boolean mayCollect(long present, long wanted) {
        boolean isRecent = hasCollected && nanos.getAsLong() - collectedNanos < PAUSE_NANOS;
        return !isRecent || (!has(present, wanted) && has(freeOnceCollected, wanted));
    }

    private boolean has(long bytes, long wanted) {
        long granted = granted(bytes);
        return granted > 0 && granted >= wanted;
    }

    private long granted(long bytes) {
        return bytes < all / KEPT_PART ? 0 : bytes / GRANTED_PART;
    }
}
