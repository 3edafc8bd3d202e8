package io.redisreplicaset.operator.topology;

/// The file system under a node's folder, as the node saw it some seconds ago.
public record DiskSpace(long totalBytes, int usedPercent) {
    /// Of a node that has not looked yet, or is of an older release.
    public static final DiskSpace UNKNOWN = new DiskSpace(0, 0);
}
