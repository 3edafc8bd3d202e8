/// Frees memory: TTL expiry, eviction, lazy free and defragmentation.
///
/// | file | responsibility |
/// |---|---|
/// | [Expiry] | lazy and active expiry |
/// | [ServerDeletions] | deletes expired and evicted keys, with propagation and notifications |
/// | [ActiveExpireCycle] | schedules the active expire cycle |
/// | [Eviction] | `maxmemory` eviction |
/// | [MemoryReclaimer] | reclaims memory: lazy free and defragmentation |
@NullMarked
package io.redisreplicaset.datanode.engine.expiry;

import org.jspecify.annotations.NullMarked;
