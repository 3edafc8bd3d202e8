package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/// How a restore test ended.
public enum RestoreTestResult {
    /// The data was restored and loaded, and equals what was recorded of it.
    @JsonProperty("Passed")
    PASSED,

    /// The data could not be restored or loaded in time, or it differs.
    @JsonProperty("Failed")
    FAILED,

    /// The test ended for a reason that says nothing about the backup, such as an evicted pod.
    @JsonProperty("Inconclusive")
    INCONCLUSIVE
}
