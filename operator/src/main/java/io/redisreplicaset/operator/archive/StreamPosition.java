package io.redisreplicaset.operator.archive;

/// The data of a set after `offset` bytes of the stream with this replication id.
public record StreamPosition(String id, long offset) {
    static final String ID_REGEX = "[0-9a-f]{40}";
}
