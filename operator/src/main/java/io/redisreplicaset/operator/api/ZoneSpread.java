package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/// Whether an even spread over zones is a wish or a demand.
public enum ZoneSpread {
    @JsonProperty("Preferred")
    PREFERRED,

    @JsonProperty("Required")
    REQUIRED
}
