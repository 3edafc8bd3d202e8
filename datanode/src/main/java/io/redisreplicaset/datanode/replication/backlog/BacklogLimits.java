package io.redisreplicaset.datanode.replication.backlog;

/// The bounds of the disk backlog.
///
/// @param diskBytes the size of all segments; 0 turns the disk backlog off
/// @param isAutomatic whether `diskBytes` is a default rather than the user's choice
/// @param directoryBytes `dir-max-size`; 0 for no limit
/// @param snapshotBytes the estimated size of an RDB
/// @param sendingBytes the size of the RDBs that replicas are receiving, whose files have no name
/// @param memoryBytes how much of the stream may wait in memory for the disk
public record BacklogLimits(
        long diskBytes,
        boolean isAutomatic,
        long directoryBytes,
        long snapshotBytes,
        long sendingBytes,
        long memoryBytes) {
    static final BacklogLimits OFF = new BacklogLimits(0, false, 0, 0, 0, 0);
}
