package io.redisreplicaset.datanode.server.process;

import io.netty.buffer.PooledByteBufAllocator;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.port.ProcessMemory;
import io.redisreplicaset.datanode.heap.JavaHeap;
import io.redisreplicaset.datanode.linux.CFunction;
import io.redisreplicaset.datanode.linux.Cgroup;
import io.redisreplicaset.datanode.linux.KernelMemory;
import io.redisreplicaset.datanode.memory.Memory;

/// Measures the memory that the process needs in addition to the keys and values. It is the sum of the committed Java
/// heap, Netty's buffer pool, the cgroup's kernel memory, and any unexpected native memory that the kernel reports.
public final class JvmMemory implements ProcessMemory, EventLoopTask {
    /// The native memory that the JVM itself is expected to use. The memory budget already reserves this amount,
    /// plus 1% of the data size for metadata.
    private static final long EXPECTED_NATIVE_BYTES = 36L << 20;

    /// Memory counts as tight when the heap may grow by less than this. The kernel's memory statistics are then
    /// read ten times as often.
    private static final long TIGHT_BYTES = 48L << 20;

    private static final int RELAXED_TICKS = 10;

    /// No tick runs during a script, which can fill the memory while the JIT compiler takes some too.
    private static final long MAX_STATS_AGE_NANOS = 120_000_000;

    private static final long MIN_GROWTH_BYTES = 4L << 20;
    private static final long SHRINK_PAUSE_NANOS = 1_000_000_000;

    /// Freed network buffers still count as used memory for this long. The JVM returns them to the OS only every
    /// `-XX:TrimNativeHeapInterval`, so this value must be longer.
    private static final long TRIMMED_NANOS = 6_000_000_000L;

    /// The longest time between two readings of the cgroup. Output to clients causes further ones.
    private static final long CGROUP_NANOS = 50_000_000;

    /// Native memory that has grown faster than this counts as transient.
    private static final long SETTLING_BYTES_PER_MILLI = 320;

    private final boolean chargesSockets = Cgroup.OF_PROCESS.isLimited();
    private final JavaHeap heap = JavaHeap.OF_PROCESS;
    private final long initialHeapBytes = heap.committedBytes();
    private final HeapWatchdog watchdog = new HeapWatchdog(heap);
    private final Memory store;
    private final Clock clock;

    /// The recent peak size of Netty's buffer pool. The current size would understate memory use, because malloc
    /// returns freed memory to the OS only later.
    private long bufferBytes;

    private long bufferPeakNanos;
    private Cgroup.KernelCharges charges = Cgroup.KernelCharges.NONE;
    private long nextCgroupNanos;
    private long ticks;
    private long kernelStatsNanos;
    private boolean isTight;
    private long otherBytes;
    private long settledOtherBytes;
    private long settledNanos;
    private long userSpaceBytes;
    private long shrunkBytes = initialHeapBytes;
    private long shrunkNanos;

    public JvmMemory(Memory store, Clock clock) {
        this.store = store;
        this.clock = clock;
        this.settledNanos = clock.nanos();
        this.shrunkNanos = clock.nanos();
        this.nextCgroupNanos = clock.nanos();
    }

    @Override
    public long usedBytes() {
        if (isTight && clock.nanos() - kernelStatsNanos > MAX_STATS_AGE_NANOS) {
            readKernelStats();
        }
        if (chargesSockets && clock.nanos() - nextCgroupNanos >= 0) {
            charges = Cgroup.OF_PROCESS.kernelCharges();
            nextCgroupNanos = clock.nanos() + CGROUP_NANOS;
        }
        return measureUserSpace() + charges.socketBytes() + charges.slabBytes();
    }

    @Override
    public long socketBytes() {
        return charges.socketBytes();
    }

    @Override
    public boolean chargesSockets() {
        return chargesSockets;
    }

    @Override
    public void expireSocketBytes() {
        nextCgroupNanos = clock.nanos();
    }

    private long measureUserSpace() {
        long pooled = pooledBytes();
        if (pooled >= bufferBytes || clock.nanos() - bufferPeakNanos > TRIMMED_NANOS) {
            bufferBytes = pooled;
            bufferPeakNanos = clock.nanos();
        }
        userSpaceBytes = heap.committedBytes() + bufferBytes + otherBytes;
        shrunkBytes = Math.min(shrunkBytes, userSpaceBytes);
        return userSpaceBytes;
    }

    private static long pooledBytes() {
        return PooledByteBufAllocator.DEFAULT.metric().usedDirectMemory();
    }

    @Override
    public long reclaimableBytes() {
        return Math.max(0, userSpaceBytes - shrunkBytes);
    }

    @Override
    public long transientBytes() {
        return Math.max(0, otherBytes - settledOtherBytes);
    }

    @Override
    public void shrink(boolean isForced) {
        if (!isForced && reclaimableBytes() < MIN_GROWTH_BYTES && clock.nanos() - shrunkNanos < SHRINK_PAUSE_NANOS) {
            return;
        }
        if (heap.committedBytes() > initialHeapBytes) {
            heap.collect();
        }
        // Trim Netty's per-thread buffer cache: a single cached buffer keeps its whole pool chunk allocated.
        PooledByteBufAllocator.DEFAULT.trimCurrentThreadCache();
        CFunction.find("malloc_trim").ifPresent(CFunction::call);
        bufferBytes = pooledBytes();
        readKernelStats();
        expireSocketBytes();
        shrunkBytes = measureUserSpace();
        shrunkNanos = clock.nanos();
    }

    @Override
    public void expectGarbage() {
        heap.expectGarbage();
        shrunkBytes = Math.min(shrunkBytes, initialHeapBytes + bufferBytes + otherBytes);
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
        long elapsedMillis = (nowNanos - settledNanos) / 1_000_000;
        settledOtherBytes = Math.min(otherBytes, settledOtherBytes + elapsedMillis * SETTLING_BYTES_PER_MILLI);
        settledNanos = nowNanos;
    }

    private void readKernelStats() {
        kernelStatsNanos = clock.nanos();
        long known = store.residentBytes() + store.residentBytes() / 100 + heap.committedBytes() + bufferBytes;
        otherBytes = Math.max(0, KernelMemory.anonymousBytes() - known - EXPECTED_NATIVE_BYTES);
    }
}
