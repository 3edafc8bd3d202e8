package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.engine.limits.LoadMemoryBudget;

/// How a replica set member loads the RDB of a full sync.
///
/// ```
///   new data fits?   must keep old data?   both fit?
///   no               -                     -           REJECT        reject; keep the old data
///   yes              no                    -           FLUSH_FIRST   drop the old data first
///   yes              yes                   yes         SWAP          swap when complete
///   yes              yes                   no          DISK_FIRST    save to disk, then drop the old data
/// ```
/// So a full sync never needs more memory than is available, and data that an election may depend on is never dropped
/// before its replacement is complete.
enum FullSyncLoadMode {
    REJECT,
    FLUSH_FIRST,
    SWAP,
    DISK_FIRST;

    /// Means that the memory needed for an RDB is unknown. Its `used-mem` field is missing, or comes from a server
    /// that measures memory differently.
    static final long UNKNOWN = -1;

    /// When checking whether the new data fits beside the old, 1/16 is added to its size for fragmentation.
    private static final int SPARE_DIVISOR = 16;

    /// Chooses how to load the RDB, given the available memory.
    ///
    /// @param copyBytes the memory that the new data will use, or [#UNKNOWN]
    /// @param swapFailed whether the last attempt to load next to the old data ran out of memory
    static FullSyncLoadMode of(boolean mustKeepData, long copyBytes, boolean swapFailed, LoadMemoryBudget budget) {
        if (copyBytes > budget.hardLimitBytes()) {
            return REJECT;
        }
        if (!mustKeepData) {
            return FLUSH_FIRST;
        }
        boolean holdsBoth = copyBytes != UNKNOWN && budget.fitsAlongside(copyBytes + copyBytes / SPARE_DIVISOR);
        return holdsBoth && !swapFailed ? SWAP : DISK_FIRST;
    }
}
