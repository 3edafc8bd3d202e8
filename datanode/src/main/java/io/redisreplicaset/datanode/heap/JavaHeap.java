package io.redisreplicaset.datanode.heap;

import java.util.function.LongSupplier;

/// The only class that forces a GC. Any thread may call it.
///
/// A forced GC pauses all clients, so all of them are charged to one pause budget: half of the time, after a burst
/// of one second. While the budget is spent, a GC runs only if skipping it would cost more than the pause: see
/// [#collect] and [#ensureFree].
public final class JavaHeap {
    public static final JavaHeap OF_PROCESS = new JavaHeap(Runtime.getRuntime());

    /// By how much the pauses may exceed the time between them. It is half of a set's default detection timeout.
    private static final long MAX_DEBT_NANOS = 1_000_000_000;

    private static final int RESERVE_DIVISOR = 6;

    private final long maxBytes;
    private final LongSupplier used;
    private final LongSupplier committed;
    private final Runnable collector;
    private final LongSupplier nanos;

    /// When the process will have run for as long as it has paused.
    private long debtFreeAtNanos;

    /// What the next GC is expected to leave free.
    private long expectedFreeBytes = Long.MAX_VALUE;

    private JavaHeap(Runtime runtime) {
        this(
                HeapSize.MAX_BYTES,
                () -> runtime.totalMemory() - runtime.freeMemory(),
                runtime::totalMemory,
                runtime::gc,
                System::nanoTime);
    }

    public JavaHeap(long maxBytes, LongSupplier used, LongSupplier committed, Runnable collector, LongSupplier nanos) {
        this.maxBytes = maxBytes;
        this.used = used;
        this.committed = committed;
        this.collector = collector;
        this.nanos = nanos;
        this.debtFreeAtNanos = nanos.getAsLong();
    }

    public long maxBytes() {
        return maxBytes;
    }

    /// 1/6 of the heap is reserved for small objects. It includes the young generation, where no large array fits.
    public long reservedBytes() {
        return maxBytes / RESERVE_DIVISOR;
    }

    public long committedBytes() {
        return committed.getAsLong();
    }

    /// Includes uncollected garbage.
    public long usedBytes() {
        return used.getAsLong();
    }

    public long freeBytes() {
        return maxBytes - usedBytes();
    }

    /// Whether `bytes` are free, after a GC if needed. If they were free after the last GC, that GC runs even
    /// without budget: garbage alone must not fail a request, and the JVM would soon have to collect it anyway.
    public synchronized boolean ensureFree(long bytes) {
        if (freeBytes() < bytes && (expectedFreeBytes >= bytes || hasPauseBudget())) {
            collect();
        }
        return freeBytes() >= bytes;
    }

    public synchronized boolean hasPauseBudget() {
        return debtFreeAtNanos - nanos() < MAX_DEBT_NANOS;
    }

    /// Runs a GC. Check [#hasPauseBudget] first, unless the alternative is to exceed the memory limit, or to take
    /// memory from clients, replicas or a snapshot.
    ///
    /// @return the length of the pause in nanoseconds
    public synchronized long collect() {
        long startNanos = nanos();
        collector.run();
        long endNanos = nanos();
        long pauseNanos = endNanos - startNanos;
        // The cap lets the budget recover soon after a series of GCs that could not be skipped.
        long earlierDebtNanos = Math.clamp(debtFreeAtNanos - startNanos, 0, MAX_DEBT_NANOS);
        debtFreeAtNanos = endNanos + earlierDebtNanos + pauseNanos;
        expectedFreeBytes = freeBytes();
        return pauseNanos;
    }

    /// Records that objects which survived the last GC may have become garbage, so that [#ensureFree] tries again.
    public synchronized void expectGarbage() {
        expectedFreeBytes = Long.MAX_VALUE;
    }

    long nanos() {
        return nanos.getAsLong();
    }
}
