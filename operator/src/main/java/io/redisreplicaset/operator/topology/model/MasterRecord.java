package io.redisreplicaset.operator.topology.model;

/// The current master according to the set's stored status, and the epoch in which it was promoted.
public record MasterRecord(Voter node, long epoch) {}
