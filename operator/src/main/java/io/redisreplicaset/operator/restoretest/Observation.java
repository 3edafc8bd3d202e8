package io.redisreplicaset.operator.restoretest;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// The operator's last observation of the running test.
public sealed interface Observation {
    /// Nothing yet, or a master is still hashing its keys.
    record Pending() implements Observation {}

    /// Each master has put its digest into the replication stream, or cannot.
    ///
    /// @param latest when the last of them did, by its own clock; empty if none could
    record Recorded(Optional<Instant> latest) implements Observation {}

    /// @param byShard the state of each Job that should exist
    record Jobs(Map<Integer, JobState> byShard) implements Observation {}

    /// The API server refuses to list, create or delete the Jobs.
    record Refused(String why) implements Observation {}
}
