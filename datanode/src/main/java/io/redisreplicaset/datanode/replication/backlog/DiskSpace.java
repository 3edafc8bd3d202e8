package io.redisreplicaset.datanode.replication.backlog;

/// A measurement of the data directory, and the share of it that the backlog may take.
///
/// @param capacityBytes the size of the file system
/// @param freeBytes the space that would be free without the backlog
/// @param otherBytes the size of all other files in the directory
/// @param savingBytes the part of `otherBytes` that belongs to unfinished snapshots
/// @param isMemory whether the file system is a tmpfs, whose files count against the memory limit
public record DiskSpace(long capacityBytes, long freeBytes, long otherBytes, long savingBytes, boolean isMemory) {
    /// Kept free for `node.meta`, and for what an RDB or the AOF writes between two measurements.
    static final long MARGIN_BYTES = 64 << 20;

    /// An automatic size leaves 1/4 of the file system free, because a kubelet evicts pods at 10 to 15 %.
    private static final int KEPT_FREE_DIVISOR = 4;

    /// On a file system that is fuller than that, it takes 1/16 of the rest.
    private static final int CROWDED_DIVISOR = 16;

    /// The space for new files once the backlog has yielded.
    ///
    /// @param directoryBytes `dir-max-size`; 0 for no limit
    public long availableBytes(long directoryBytes) {
        return spareBytes(directoryBytes, 0);
    }

    /// The size above which segments are deleted even if a replica still needs them.
    long ceilingBytes(BacklogLimits limits) {
        return Math.clamp(spareBytes(limits), 0, wantedBytes(limits));
    }

    /// The size that leaves space for the running snapshot, or else for the next.
    long budgetBytes(BacklogLimits limits) {
        long bytes = spareBytes(limits)
                - Math.max(0, limits.snapshotBytes() - (savingBytes > 0 ? savingBytes : limits.sendingBytes()));
        if (limits.isAutomatic()) {
            bytes = Math.min(bytes, Math.max(freeBytes - capacityBytes / KEPT_FREE_DIVISOR, bytes / CROWDED_DIVISOR));
        }
        return Math.clamp(bytes, 0, wantedBytes(limits));
    }

    long wantedBytes(BacklogLimits limits) {
        return isMemory && limits.isAutomatic() ? 0 : limits.diskBytes();
    }

    long spareBytes(BacklogLimits limits) {
        return spareBytes(limits.directoryBytes(), limits.sendingBytes());
    }

    private long spareBytes(long directoryBytes, long sendingBytes) {
        long allowed = directoryBytes == 0 ? Long.MAX_VALUE : directoryBytes - otherBytes - sendingBytes;
        return Math.min(freeBytes, allowed) - MARGIN_BYTES;
    }
}
