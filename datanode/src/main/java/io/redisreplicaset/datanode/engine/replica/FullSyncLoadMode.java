package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.engine.limits.LoadMemoryBudget;

/// How a replica set member loads the RDB of a full sync.
///
/// ```
///   new data fits?   old data   both fit?   disk has space?
///   no               -          -           -                 REJECT        reject; keep the old data
///   yes              WORTHLESS  -           -                 FLUSH_FIRST   drop the old data first
///   yes              other      yes         -                 SWAP          swap when complete
///   yes              REQUIRED   no          -                 DISK_FIRST    save to disk, then drop the old data
///   yes              USEFUL     no          yes               DISK_FIRST
///   yes              USEFUL     no          no                FLUSH_FIRST
/// ```
/// So a full sync never needs more memory than is available, and data that an election depends on is never dropped
/// before its replacement is complete. Other data of the set is dropped early only if there is no space known to be
/// free.
enum FullSyncLoadMode {
    REJECT,
    FLUSH_FIRST,
    SWAP,
    DISK_FIRST;

    /// What the data that the full sync replaces means to an election.
    enum OldData {
        /// It has no position in the set's replication stream.
        WORTHLESS,
        /// It proves nothing, but is the best copy if the master is lost during the sync.
        USEFUL,
        /// It belongs to an intact voter.
        REQUIRED
    }

    /// Means that the memory needed for an RDB is unknown. Its `used-mem` field is missing, or comes from a server
    /// that measures memory differently.
    static final long UNKNOWN = -1;

    /// When checking whether the new data fits beside the old, 1/16 is added to its size for fragmentation.
    private static final int SPARE_DIVISOR = 16;

    /// Chooses how to load the RDB, given the available memory.
    ///
    /// @param copyBytes the memory that the new data will use, or [#UNKNOWN]
    /// @param swapFailed whether the last attempt to load next to the old data ran out of memory
    /// @param hasDiskSpace whether the RDB can be stored
    static FullSyncLoadMode of(
            OldData old, long copyBytes, boolean swapFailed, LoadMemoryBudget budget, boolean hasDiskSpace) {
        if (copyBytes > budget.hardLimitBytes()) {
            return REJECT;
        }
        if (old == OldData.WORTHLESS) {
            return FLUSH_FIRST;
        }
        boolean holdsBoth = copyBytes != UNKNOWN && budget.fitsAlongside(copyBytes + copyBytes / SPARE_DIVISOR);
        if (holdsBoth && !swapFailed) {
            return SWAP;
        }
        return old == OldData.REQUIRED || hasDiskSpace ? DISK_FIRST : FLUSH_FIRST;
    }
}
