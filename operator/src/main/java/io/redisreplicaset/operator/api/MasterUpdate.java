package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/// Whether the last step of a rolling update waits for a person.
public enum MasterUpdate {
    @JsonProperty("Automatic")
    AUTOMATIC,

    @JsonProperty("Supervised")
    SUPERVISED
}
