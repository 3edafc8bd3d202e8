package io.redisreplicaset.datanode.server.process;

import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Collects garbage when the heap grows while the main thread cannot notice: in one long command, or on another thread.
/// The JVM prefers growing the heap to a full collection, and a full data node has less free memory than the heap's
/// cap.
///
/// Its thread runs only while the heap could outgrow its allowance.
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

    /// Lets the heap grow by `bytes` from its current size before the watchdog forces a GC. Main thread only.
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
