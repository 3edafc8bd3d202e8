package io.redisreplicaset.operator.topology.model;

import java.util.OptionalLong;

/// The keys that a data node loaded from a restored directory.
///
/// @param loaded the number of keys, including those whose TTL has passed
/// @param bytes the memory that they used
/// @param evicted how many of them did not fit `maxmemory`; empty until the data node is master and has evicted them
public record RestoredKeys(long loaded, long bytes, OptionalLong evicted) {}
