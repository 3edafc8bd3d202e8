package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/// A kind of address.
public enum IpFamily {
    @JsonProperty("IPv4")
    IPV4("IPv4"),

    @JsonProperty("IPv6")
    IPV6("IPv6");

    private final String word;

    IpFamily(String word) {
        this.word = word;
    }

    /// As a Service spells it.
    public String word() {
        return word;
    }
}
