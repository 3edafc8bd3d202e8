package io.redisreplicaset.datanode.replication;

/// The offsets in the replication backlog: `firstOffset` through `endOffset`, inclusive.
///
/// The first byte of a replication stream has offset 1, so a backlog that was never written to is `(1, 0)`.
public record BacklogRange(long firstOffset, long endOffset) {
    public BacklogRange {
        if (firstOffset < 1 || endOffset < firstOffset - 1) {
            throw new IllegalArgumentException(
                    "backlog range: expected 1 <= first <= end + 1, got first " + firstOffset + ", end " + endOffset);
        }
    }
}
