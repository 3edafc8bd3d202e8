package io.redisreplicaset.operator.topology.model;

import java.time.Duration;
import java.util.Optional;

/// The limits within which a data node must save its data, and its next pod must load it.
///
/// @param databases the `databases` directive of the next pod
/// @param memory empty if the next pod has no memory limit, or has not passed its dry run
public record RestartLimits(Duration gracePeriod, int databases, Optional<Memory> memory) {
    public static final RestartLimits DEFAULT = new RestartLimits(Duration.ofSeconds(30), 16, Optional.empty());

    /// A memory limit after LimitRanges and webhooks, and the largest `maxmemory` that it allows.
    public record Memory(long limitMib, long maxDataMib) {}
}
