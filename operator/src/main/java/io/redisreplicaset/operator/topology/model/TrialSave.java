package io.redisreplicaset.operator.topology.model;

import java.time.Duration;
import java.time.Instant;
/// The result of an [Action.TrySave].
///
/// @param runId the process that saved
/// @param took how long one save took
/// @param highestDatabase the highest database index that has keys; 0 without keys
/// @param error why the trial failed; empty if it succeeded

public record TrialSave(String runId, Instant endedAt, Duration took, int highestDatabase, String error) {
    /// The error if the snapshot could not be written. A data node without save points reports no disk error then.
    public static final String WRITE_FAILED = "BGSAVE failed; see the data node's log";

    public static TrialSave failed(String runId, Instant endedAt, String error) {
        return new TrialSave(runId, endedAt, Duration.ZERO, 0, error);
    }
}
