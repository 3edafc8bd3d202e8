package io.redisreplicaset.datanode.engine.port;

import io.redisreplicaset.datanode.replication.ReplicationId;

/// A position in a replication stream, such as the one at which a snapshot was taken.
///
/// @param offset the replication offset
/// @param streamDatabase the database that is selected in the stream at this offset
public record ReplicationPosition(ReplicationId replicationId, long offset, int streamDatabase) {
    public ReplicationPosition {
        if (offset < 0 || streamDatabase < 0) {
            throw new IllegalArgumentException("replication position: offset and database must not be negative, got "
                    + offset + " and " + streamDatabase);
        }
    }
}
