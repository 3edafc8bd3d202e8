package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/// From where the Services of clients are reached.
public enum ServiceType {
    @JsonProperty("ClusterIP")
    CLUSTER_IP("ClusterIP"),

    @JsonProperty("NodePort")
    NODE_PORT("NodePort"),

    @JsonProperty("LoadBalancer")
    LOAD_BALANCER("LoadBalancer");

    private final String word;

    ServiceType(String word) {
        this.word = word;
    }

    /// As a Service spells it.
    public String word() {
        return word;
    }
}
