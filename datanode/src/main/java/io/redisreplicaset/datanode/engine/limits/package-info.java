/// Memory accounting and limits.
///
/// | file | responsibility |
/// |---|---|
/// | [Reservations], `Priority` | the entry point for all work that needs memory; what it may displace |
/// | [AtomicWork] | whether the running script or transaction has written |
/// | [ChunkAllocator] | puts large buffers in memory or on disk |
/// | [MemoryReport] | logs and counts refusals and closes |
/// | [MemoryLimits] | the memory limits, as one group |
/// | `ScriptHeap` | the heap limit of Lua scripts |
/// | [OutputBufferBudget] | slows clients with unsent output |
/// | [SocketBudget] | the kernel memory of clients' sockets; disconnects slow readers |
/// | [MemoryUse] | memory accounting |
/// | [MemoryBudget], [BufferLimits] | limits derived from the memory limit; the windows of flow control |
/// | [MemoryPressure] | keeps the process within its budget |
/// | [WriteThrottle] | holds writes until eviction, defragmentation or a snapshot has caught up |
/// | [PausedUploads], [UpstreamThrottle] | apply it to large arguments; to a replica's replication stream |
/// | `SnapshotThrottle` | how much memory writes may take at each point of a snapshot |
/// | [ClientEviction] | `maxmemory-clients`: disconnects the largest clients |
/// | [LoadMemoryBudget] | the memory budget for loading a data set |
/// | `HeapCap` | keeps allocations below a user's `-Xmx` |
@NullMarked
package io.redisreplicaset.datanode.engine.limits;

import org.jspecify.annotations.NullMarked;
