package io.redisreplicaset.datanode.server.process;

import io.redisreplicaset.datanode.heap.JavaHeap;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// A background thread that forces a GC when the Java heap grows too much. The main thread cannot notice growth during
/// a long command, or growth caused by other threads.
///
/// The JVM would rather grow the heap than run a full GC, but a node full of data has no memory for a heap of maximum
/// size. The thread sleeps while there is enough memory for that.
final class HeapWatchdog {
    /// The interval between heap size checks. The heap's resident memory can grow by about 10 MiB in this time.
    private static final long CHECK_NANOS = 10_000_000;

    private final JavaHeap heap;
    private volatile long allowedBytes;
    private @Nullable Thread thread;

    HeapWatchdog(JavaHeap heap) {
        this.heap = heap;
        this.allowedBytes = heap.maxBytes();
    }

    /// Tells the watchdog thread to force a GC once the heap has grown by more than `bytes` from its current size.
    /// Main thread only.
    void allowGrowth(long bytes) {
        boolean wasIdle = allowedBytes >= heap.maxBytes();
        allowedBytes = heap.committedBytes() + bytes;
        if (wasIdle && allowedBytes < heap.maxBytes()) {
            if (thread == null) {
                thread = Thread.ofPlatform().daemon().name("heap-watchdog").start(this::watch);
            }
            LockSupport.unpark(thread);
        }
    }

    private void watch() {
        long liveBytes = 0;
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(allowedBytes >= heap.maxBytes() ? Long.MAX_VALUE : CHECK_NANOS);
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
