package io.redisreplicaset.datanode.command;

/// The most memory that a write may take beyond the size of its arguments.
///
/// @param addedBytes new data, for which a full cache first evicts keys
/// @param copiedBytes existing data that a running snapshot would have to copy
public record WriteFootprint(long addedBytes, long copiedBytes) {
    public static final WriteFootprint NONE = new WriteFootprint(0, 0);
}
