package io.redisreplicaset.operator.topology.model;

import java.time.Instant;

/// Describes the last time that the replica set lost data and continued without it.
///
/// @param epoch the election number of the first master without the lost data
/// @param how the user approval or rule that allowed the loss
public record DataLoss(long epoch, String how, Instant at) {}
