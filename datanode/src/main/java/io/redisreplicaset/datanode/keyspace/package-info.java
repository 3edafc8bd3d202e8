/// The keyspace: numbered databases of keys, values and TTLs, stored off-heap in
/// [io.redisreplicaset.datanode.memory.Memory].
///
/// | file | duty |
/// |---|---|
/// | [Keyspace] | all databases: flush, swap and replace |
/// | [Database] | the keys of one database, of any type |
/// | [Strings] | writes to string values |
/// | [Prefetch] | prefetches the keys of upcoming commands into the CPU cache |
/// | [KeyHashCache] | the hashes of prefetched keys |
/// | [BatchScan] | scans keys in prefetched batches |
/// | [StringBatchInserter] | inserts string keys in batches |
/// | [ChunkedStringBuilder] | builds a long string from chunks |
/// | [StoredKey], [StoredString] | views of a key and its string value, live or in a snapshot |
/// | [ExpiryIndex] | indexes for sampling keys with a TTL, and hashes with field TTLs |
/// | [KeyspaceReader], [DatabaseReader] | iterate over all keys, live or in a snapshot |
/// | [DatasetDigest] | DEBUG DIGEST |
/// | [AccessClock] | LRU and LFU data |
/// | `KeyRecord`, `Records` | a key's memory layout; allocating, updating and freeing it |
/// | [EvictionPolicy], [EvictionPool] | choose the keys to evict at `maxmemory` |
/// | `KeyHandle` | a handle to a key that does not copy its name |
/// | `WriteReservation` | reserves memory before a command changes anything |
/// | `LazyFreeQueue`, `ActiveDefrag` | lazy free and active defragmentation |
/// | `KeyViews`, `KeyspaceParts` | pooled key views; state shared by all databases |
/// | `ExpiringHashPositions` | a hash's position in the index of hashes with field TTLs |
/// | [SlotFilter], `SlotCounts` | cluster mode: the hidden and pinned hash slots; the keys per slot |
///
/// The main thread owns all of it, without locks. There is no protocol code or I/O, and callers pass in the time. The
/// snapshot thread reads a point-in-time [io.redisreplicaset.datanode.memory.SnapshotView] through the same reader
/// classes.
///
/// A command looks up a [StoredKey], reads it, and passes it back to [Database] to modify it. Commands never see
/// addresses: if a write moves the record, the [StoredKey] is updated.
@NullMarked
package io.redisreplicaset.datanode.keyspace;

import org.jspecify.annotations.NullMarked;
