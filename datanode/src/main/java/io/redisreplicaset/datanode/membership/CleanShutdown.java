package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.replication.ReplicationId;

/// The replication ID and offset saved at a clean shutdown. They are saved only if the node holds every write that it
/// acknowledged. If the data loaded at the next startup matches them, no such write was lost.
public record CleanShutdown(long historyEpoch, ReplicationId replicationId, long offset) {
    public CleanShutdown {
        if (historyEpoch < 0 || offset < 0) {
            throw new IllegalArgumentException("clean shutdown: expected an epoch and an offset from 0 up, got "
                    + historyEpoch + " and " + offset);
        }
    }
}
