package io.redisreplicaset.operator.topology.model;

/// The size and usage of a data node's data file system, as sampled a few seconds ago.
public record DiskSpace(long totalBytes, int usedPercent) {
    /// For a data node that has not sampled its disk yet, or runs an older release.
    public static final DiskSpace UNKNOWN = new DiskSpace(0, 0);
}
