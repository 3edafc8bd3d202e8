package io.redisreplicaset.datanode.slots;

/// The keyspace as [SlotMaster] reads it. All methods cover every database, and include hidden keys.
public interface ShardData {
    long keyCount(SlotSet slots);

    /// Estimates the memory that the keys of `slots` use.
    long estimatedBytes(SlotSet slots);

    /// The memory available for imported keys, including what eviction can free. `Long.MAX_VALUE` without a limit.
    long freeBytes();
}
