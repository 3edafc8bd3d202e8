package io.redisreplicaset.datanode.server.process;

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

    private final Runtime runtime;
    private final long maxHeapBytes;
    private volatile long allowedBytes;
    private @Nullable Thread thread;

    HeapWatchdog(Runtime runtime) {
        this.runtime = runtime;
        this.maxHeapBytes = runtime.maxMemory();
        this.allowedBytes = maxHeapBytes;
    }

    /// Tells the watchdog thread to force a GC once the heap has grown by more than `bytes` from its current size.
    /// Main thread only.
    void allowGrowth(long bytes) {
        boolean wasIdle = allowedBytes >= maxHeapBytes;
        allowedBytes = runtime.totalMemory() + bytes;
        if (wasIdle && allowedBytes < maxHeapBytes) {
            if (thread == null) {
                thread = Thread.ofPlatform().daemon().name("heap-watchdog").start(this::watch);
            }
            LockSupport.unpark(thread);
        }
    }

    private void watch() {
        long liveBytes = 0;
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(allowedBytes >= maxHeapBytes ? Long.MAX_VALUE : CHECK_NANOS);
            long committed = runtime.totalMemory();
            liveBytes = Math.min(liveBytes, committed);
            // Skip the GC unless the heap has grown by more than 1/8 since the last one.
            if (committed > allowedBytes && committed > liveBytes + liveBytes / 8) {
                runtime.gc();
                liveBytes = runtime.totalMemory();
            }
        }
    }
}
