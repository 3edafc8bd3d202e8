package io.redisreplicaset.datanode.server.process;

import io.netty.buffer.PooledByteBufAllocator;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.ProcessMemory;
import io.redisreplicaset.datanode.linux.CFunction;
import io.redisreplicaset.datanode.linux.KernelMemory;
import io.redisreplicaset.datanode.memory.Memory;

/// Measures the JVM's memory outside the off-heap store: the committed heap, Netty's buffer pool, and any further usage
/// that the kernel reports beyond the expected native overhead.
public final class JvmMemory implements ProcessMemory, EventLoopTask {
    /// The JVM's native overhead that the memory budget already reserves, in addition to 1/100 of the store for
    /// metadata.
    private static final long EXPECTED_NATIVE_BYTES = 56L << 20;

    /// With less headroom for the heap than this, the kernel's memory statistics are read on every tick instead of
    /// every tenth.
    private static final long TIGHT_BYTES = 48L << 20;

    private static final int RELAXED_TICKS = 10;
    private static final long MIN_GROWTH_BYTES = 4L << 20;
    private static final long SHRINK_PAUSE_NANOS = 1_000_000_000;

    /// How long freed network buffers still count as used memory. It exceeds `-XX:TrimNativeHeapInterval`, after
    /// which the JVM has returned them to the OS.
    private static final long TRIMMED_NANOS = 6_000_000_000L;

    private final Runtime runtime = Runtime.getRuntime();
    private final long initialHeapBytes = runtime.totalMemory();
    private final HeapWatchdog watchdog = new HeapWatchdog(runtime);
    private final Memory store;
    private final Clock clock;

    /// The recent peak size of Netty's buffer pool. The peak counts, because malloc keeps freed memory until it is
    /// trimmed.
    private long bufferBytes;

    private long bufferPeakNanos;
    private long ticks;
    private boolean isTight;
    private long otherBytes;
    private long usedBytes;
    private long shrunkBytes = initialHeapBytes;
    private long shrunkNanos;

    public JvmMemory(Memory store, Clock clock) {
        this.store = store;
        this.clock = clock;
        this.shrunkNanos = clock.nanos();
    }

    @Override
    public long usedBytes() {
        long pooled = pooledBytes();
        if (pooled >= bufferBytes || clock.nanos() - bufferPeakNanos > TRIMMED_NANOS) {
            bufferBytes = pooled;
            bufferPeakNanos = clock.nanos();
        }
        usedBytes = runtime.totalMemory() + bufferBytes + otherBytes;
        shrunkBytes = Math.min(shrunkBytes, usedBytes);
        return usedBytes;
    }

    private static long pooledBytes() {
        return PooledByteBufAllocator.DEFAULT.metric().usedDirectMemory();
    }

    @Override
    public long reclaimableBytes() {
        return Math.max(0, usedBytes - shrunkBytes);
    }

    @Override
    public void shrink(boolean isForced) {
        if (!isForced && reclaimableBytes() < MIN_GROWTH_BYTES && clock.nanos() - shrunkNanos < SHRINK_PAUSE_NANOS) {
            return;
        }
        if (runtime.totalMemory() > initialHeapBytes) {
            runtime.gc();
        }
        // Trim Netty's per-thread buffer cache: a single cached buffer keeps its whole pool chunk allocated.
        PooledByteBufAllocator.DEFAULT.trimCurrentThreadCache();
        CFunction.find("malloc_trim").ifPresent(CFunction::call);
        bufferBytes = pooledBytes();
        readKernelStats();
        shrunkBytes = usedBytes();
        shrunkNanos = clock.nanos();
    }

    @Override
    public void limitHeapGrowth(long bytes) {
        watchdog.allowGrowth(bytes);
        isTight = bytes < TIGHT_BYTES;
    }

    @Override
    public void tick(long nowNanos) {
        if (++ticks % RELAXED_TICKS == 0 || isTight) {
            readKernelStats();
        }
    }

    private void readKernelStats() {
        long known = store.residentBytes() + store.residentBytes() / 100 + runtime.totalMemory() + bufferBytes;
        otherBytes =
                Math.max(0, KernelMemory.anonymousBytes() - known - EXPECTED_NATIVE_BYTES) + KernelMemory.socketBytes();
    }
}
