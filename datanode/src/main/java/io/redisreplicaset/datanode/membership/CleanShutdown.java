package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.replication.ReplicationId;

/// The replication position saved at a clean shutdown by a node that held every write it had acknowledged. Loading
/// exactly this position at startup proves that it still holds them.
public record CleanShutdown(long historyEpoch, ReplicationId replicationId, long offset) {
    public CleanShutdown {
        if (historyEpoch < 0 || offset < 0) {
            throw new IllegalArgumentException("clean shutdown: expected an epoch and an offset from 0 up, got "
                    + historyEpoch + " and " + offset);
        }
    }
}
