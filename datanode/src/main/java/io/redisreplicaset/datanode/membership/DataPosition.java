package io.redisreplicaset.datanode.membership;

/// The last write that a copy of a set's data contains.
///
/// @param rootEpoch the epoch in which that data set started empty
/// @param epoch the epoch of the master that made the write
public record DataPosition(long rootEpoch, long epoch, long offset) {
    /// @param marker the last marker before `offset`
    public static DataPosition of(HistoryMarker marker, long offset) {
        return new DataPosition(marker.rootEpoch(), marker.epoch(), offset);
    }
}
