package io.redisreplicaset.datanode.server.process;

import io.redisreplicaset.datanode.heap.JavaHeap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// A background thread that forces a GC when the Java heap grows too much. The main thread cannot notice growth during
/// a long command, or growth caused by other threads.
///
/// The JVM would rather grow the heap than run a full GC, up to a maximum that is far above the memory limit.
final class HeapWatchdog {
    /// The heap's resident memory grows by at most about one byte per nanosecond. So the thread sleeps for as many
    /// nanoseconds as there are bytes left, within these bounds.
    private static final long MIN_CHECK_NANOS = 10_000_000;

    private static final long MAX_CHECK_NANOS = 200_000_000;

    private final JavaHeap heap;
    private volatile long allowedBytes;
    private @Nullable Thread thread;

    HeapWatchdog(JavaHeap heap) {
        this.heap = heap;
    }

    /// Tells the watchdog thread to force a GC once the heap has grown by more than `bytes` from its current size.
    /// Main thread only.
    void allowGrowth(long bytes) {
        allowedBytes = heap.committedBytes() + bytes;
        if (thread == null) {
            thread = Thread.ofPlatform().daemon().name("heap-watchdog").start(this::watch);
        }
    }

    private void watch() {
        long liveBytes = 0;
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(Math.clamp(allowedBytes - heap.committedBytes(), MIN_CHECK_NANOS, MAX_CHECK_NANOS));
            long committed = heap.committedBytes();
            liveBytes = Math.min(liveBytes, committed);
            // Skip the GC unless the heap has grown by more than 1/8 since the last one.
            if (committed > allowedBytes && committed > liveBytes + liveBytes / 8) {
                heap.collect();
                liveBytes = heap.committedBytes();
            }
        }
    }
}
