package io.redisreplicaset.datanode.replication.master;

/// Tracks where a feature that some replicas lack, such as JSON keys, occurs in the data and the replication stream.
///
/// It is derived from samples of the data, so it covers every command that can create or remove the feature, also on a
/// replica that only relays the stream. It may err towards "in use".
public final class FeatureUse {
    private boolean wasPresent;
    private long lastVersion;

    /// The last offset at which the stream may use the feature.
    private long lastOffset = -1;

    /// Takes a sample. Call it before any new part of the stream is sent.
    ///
    /// @param version grows whenever the data gains the feature
    /// @param hasPendingWrites whether the data has changes that the stream lacks so far, as during a script
    /// @return whether the data has had the feature since the last sample
    public boolean sample(boolean isPresent, long version, long streamOffset, boolean hasPendingWrites) {
        boolean isUsed = isPresent || wasPresent || version != lastVersion;
        wasPresent = hasPendingWrites ? isUsed : isPresent;
        lastVersion = version;
        // A full sync can lower the offset.
        lastOffset = isUsed ? streamOffset : Math.min(lastOffset, streamOffset);
        return isUsed;
    }

    public boolean mayBeInStreamFrom(long offset) {
        return offset <= lastOffset;
    }
}
