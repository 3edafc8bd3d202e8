package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Arrays;
import java.util.Optional;

/// The role of a data node, as reported by the node and shown in the pod label and the status.
public enum NodeRole {
    @JsonProperty("master")
    MASTER("master"),

    @JsonProperty("replica")
    REPLICA("replica"),

    /// The node rejects writes, because it has stepped down as master or has voted in a new election. This lasts
    /// until it is promoted or told which node to replicate from.
    @JsonProperty("fenced")
    FENCED("fenced"),

    /// The node has started, but has not been assigned a role yet.
    @JsonProperty("joining")
    JOINING("joining");

    private final String word;

    NodeRole(String word) {
        this.word = word;
    }

    public String word() {
        return word;
    }

    /// Parses a role reported by a data node. Returns empty for an unknown value from a newer release.
    public static Optional<NodeRole> of(String word) {
        return Arrays.stream(values()).filter(role -> role.word.equals(word)).findFirst();
    }
}
