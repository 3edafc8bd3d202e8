package io.redisreplicaset.operator.archive;

/// A segment with the size of its file, which its name does not give.
public record StoredSegment(Segment segment, long bytes) {}
