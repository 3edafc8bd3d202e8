package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.replication.ReplicationId;
import java.util.Optional;

/// The replication position that a node loaded from disk at startup.
///
/// @param marker identifies the data's epoch; empty if there is no data or it is not from a replica set
/// @param everyAckWasOnDisk true if the data came from a complete, undamaged AOF that stored each write before it was
///     acknowledged
public record LoadedHistory(
        Optional<HistoryMarker> marker, Optional<ReplicationId> replicationId, long offset, boolean everyAckWasOnDisk) {
    public LoadedHistory {
        if (offset < 0) {
            throw new IllegalArgumentException("offset: expected 0 or more, got " + offset);
        }
    }

    /// The result for an empty data directory.
    public static LoadedHistory nothing() {
        return new LoadedHistory(Optional.empty(), Optional.empty(), 0, false);
    }

    boolean isExactly(CleanShutdown record) {
        long historyEpoch = marker.map(HistoryMarker::epoch).orElse(0L);
        return historyEpoch == record.historyEpoch()
                && offset == record.offset()
                && replicationId.equals(Optional.of(record.replicationId()));
    }
}
