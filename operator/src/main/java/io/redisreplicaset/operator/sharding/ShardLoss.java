package io.redisreplicaset.operator.sharding;

/// Data that a shard has lost, or may have.
///
/// @param epoch the epoch of the shard's first master without that data
public record ShardLoss(long epoch, String how) {}
