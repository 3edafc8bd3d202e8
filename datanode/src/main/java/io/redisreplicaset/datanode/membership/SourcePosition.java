package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.replication.ReplicationId;

/// A place in the history of a source, in that server's own terms: what `PSYNC` goes on from.
public record SourcePosition(ReplicationId id, long offset) {
    public SourcePosition {
        if (offset < 0) {
            throw new IllegalArgumentException("offset in the source: wanted 0 or more, got " + offset);
        }
    }

    /// Whether who stands here holds everything up to `other`.
    public boolean includes(SourcePosition other) {
        return id.equals(other.id) && offset >= other.offset;
    }

    @Override
    public String toString() {
        return "history " + id.hex().substring(0, 8) + " up to offset " + offset;
    }
}
