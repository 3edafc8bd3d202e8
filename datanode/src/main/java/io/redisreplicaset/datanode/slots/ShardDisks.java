package io.redisreplicaset.datanode.slots;

/// The state of a shard's disks, as [SlotMaster] reads it.
public interface ShardDisks {
    /// A shard that keeps no data on disk, and so has no save to wait for.
    ShardDisks NONE = _ -> true;

    /// Whether a majority of the voters has saved the [SlotHoldings] of `record`, which is the master's latest.
    boolean haveSaved(SlotRecord record);
}
