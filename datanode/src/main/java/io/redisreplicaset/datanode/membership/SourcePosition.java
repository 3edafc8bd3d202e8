package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.replication.ReplicationId;

/// A replication ID and offset on the external Redis server being imported. `PSYNC` resumes the import from there.
public record SourcePosition(ReplicationId id, long offset) {
    public SourcePosition {
        if (offset < 0) {
            throw new IllegalArgumentException("offset in the source: expected 0 or more, got " + offset);
        }
    }

    /// Whether this position is at or after `other` under the same replication ID.
    public boolean includes(SourcePosition other) {
        return id.equals(other.id) && offset >= other.offset;
    }

    @Override
    public String toString() {
        return "replication ID " + id.hex().substring(0, 8) + " up to offset " + offset;
    }
}
