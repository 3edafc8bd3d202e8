package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/// Which replicas a reader is led to first.
public enum TrafficDistribution {
    @JsonProperty("PreferClose")
    PREFER_CLOSE("PreferClose");

    private final String word;

    TrafficDistribution(String word) {
        this.word = word;
    }

    /// As a Service spells it.
    public String word() {
        return word;
    }
}
