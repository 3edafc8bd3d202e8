package io.redisreplicaset.datanode.engine.limits;

/// The limits derived from the memory of the container or the machine.
///
/// ```
///   0                       maxData    ceiling      load    usable     limit
///   |-------- maxmemory -------|-----------|----------|--------|-- JVM --|
/// ```
///
/// Only the JVM's part is reserved. Data, fragmentation, copy-on-write blocks, the heap and all buffers share `usable`,
/// and [MemoryPressure] keeps their sum within it. Since `ceiling < load`, a data node can load any data set that a
/// node of the same size has acknowledged.
///
/// @param limitBytes the memory that the process may use
/// @param isContainer whether that is a cgroup limit rather than the whole machine
/// @param loadBytes the largest data set that a restart, a full sync or a restore accepts
/// @param ceilingBytes the size to which a command may grow the data set
/// @param maxDataBytes the largest safe `maxmemory`
/// @param defaultDataBytes `maxmemory` if none is configured

public record MemoryBudget(
        long limitBytes,
        boolean isContainer,
        long usableBytes,
        long loadBytes,
        long ceilingBytes,
        long maxDataBytes,
        long defaultDataBytes) {

    private static final long MIB = 1 << 20;

    /// Reserved for JVM code, classes, stacks and compilers, and for dirty pages of files being written.
    private static final long JVM_BYTES = 60 * MIB;

    /// Page tables and the allocator's metadata take up to 1/64 of the limit.
    private static final int METADATA_DIVISOR = 64;

    /// The heap and buffer memory that a data node needs while loading.
    private static final long LOADER_BYTES = 32 * MIB;

    /// The memory limit must be at least 1.2 times `maxmemory` plus this fixed overhead.
    private static final long FIXED_BYTES = 100 * MIB;

    /// The limit must also be 1.1 times `maxmemory` plus this. That is more in small pods, because the heap and the JIT
    /// compiler do not shrink with the data.
    private static final long SMALL_POD_FIXED_BYTES = 132 * MIB;

    /// A running command may exceed `maxmemory` by 1/16 of the process's memory limit.
    private static final int OVERSHOOT_DIVISOR = 16;

    /// A fixed reserve that is subtracted from the machine's memory to compute the default `maxmemory` outside a
    /// container. The Java heap and network buffers are subtracted separately.
    private static final long MACHINE_RESERVE_BYTES = 96 * MIB;

    private static final long MAX_MARGIN_BYTES = 8 * MIB;

    /// The native memory that C2 takes for a few seconds to compile a large method.
    private static final long COMPILER_BYTES = 16 * MIB;

    public static MemoryBudget ofContainer(long limitBytes) {
        return of(limitBytes, true, Long.MAX_VALUE);
    }

    /// The budget without a container limit. Other processes share the machine, so the default `maxmemory` is less
    /// than half of its memory.
    public static MemoryBudget ofMachine(long machineBytes, BufferLimits buffers) {
        long rest = machineBytes - buffers.heapBytes() - buffers.bufferBytes() - MACHINE_RESERVE_BYTES;
        return of(machineBytes, false, Math.max(rest, machineBytes / 8) / 4 * 3);
    }

    private static MemoryBudget of(long limit, boolean isContainer, long defaultData) {
        long usable = limit - JVM_BYTES - limit / METADATA_DIVISOR;
        long maxData =
                Math.max(MIB, Math.min((limit - FIXED_BYTES) * 5 / 6, (limit - SMALL_POD_FIXED_BYTES) / 11 * 10));
        long ceiling = maxData + limit / OVERSHOOT_DIVISOR;
        return new MemoryBudget(
                limit, isContainer, usable, usable - LOADER_BYTES, ceiling, maxData, Math.min(maxData, defaultData));
    }

    /// A budget in which all `bytes` are available for keys and values, with nothing reserved for the JVM.
    public static MemoryBudget ofStore(long bytes) {
        return new MemoryBudget(bytes, false, bytes, bytes, bytes / 8 * 7, bytes / 4 * 3, bytes / 4 * 3);
    }

    /// The smallest container limit, in MiB, that allows this `maxmemory`.
    public static long limitMibFor(long dataBytes) {
        long overhead =
                Math.max(Math.ceilDiv(dataBytes, 5) + FIXED_BYTES, Math.ceilDiv(dataBytes, 10) + SMALL_POD_FIXED_BYTES);
        return Math.ceilDiv(dataBytes + overhead, MIB);
    }

    /// The effective `maxmemory` for a configured value; 0 selects the default.
    public long maxMemoryFor(long configured) {
        return configured == 0 ? defaultDataBytes : Math.min(configured, maxDataBytes);
    }

    public long reservedBytes() {
        return limitBytes - usableBytes;
    }

    /// The size to which a script or transaction that has written may grow the data set.
    long atomicCeilingBytes() {
        return Math.max(ceilingBytes, loadBytes - marginBytes());
    }

    /// The largest data set that can still be read and loaded if it has an element of this size. Both take one copy of
    /// the element on the heap.
    long bytesBesideElement(long elementBytes) {
        return loadBytes - elementBytes;
    }

    /// A safety margin that is kept free for small allocations, which go unnoticed until memory use is next measured.
    long marginBytes() {
        return Math.min(MAX_MARGIN_BYTES, usableBytes / 20);
    }

    /// When free memory falls below this level, the node frees deleted values and runs a GC. Client writes wait
    /// meanwhile.
    ///
    /// In a small pod it is higher, so that a JIT compilation does not reach the margin, where snapshots are
    /// aborted. That takes at most 1/16 of the usable memory.
    long lowWaterBytes() {
        boolean includesJvm = reservedBytes() > 0;
        long forCompiler = includesJvm ? Math.min(COMPILER_BYTES, usableBytes / 16) : 0;
        return Math.max(headroomBytes(), marginBytes() + forCompiler);
    }

    /// The part of [#lowWaterBytes] that is worth evicting keys for.
    long headroomBytes() {
        return marginBytes() + usableBytes / 32;
    }

    /// The free memory below which output goes to disk. It is above the margin, where clients are closed.
    long outputFloorBytes() {
        return marginBytes() / 2 * 3;
    }

    /// The kernel memory that clients' sockets may take even if no memory is spare.
    long socketAllowanceBytes() {
        return limitBytes / 32;
    }

    /// How far small writes may go below [#lowWaterBytes] during a snapshot. It is 0 in small pods, where a few network
    /// buffers would then be enough to abort the snapshot.
    long snapshotReserveBytes() {
        return Math.max(0, lowWaterBytes() - 3 * marginBytes()) / 2;
    }
}
