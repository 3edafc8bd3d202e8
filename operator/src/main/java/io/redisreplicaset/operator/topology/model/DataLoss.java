package io.redisreplicaset.operator.topology.model;

import java.time.Instant;

/// The most recent time that the replica set continued despite losing data.
///
/// @param epoch the first master epoch without the lost data
/// @param how describes the approval or rule that allowed the loss
public record DataLoss(long epoch, String how, Instant at) {}
