package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Optional;
import java.util.stream.Stream;

/// The durability mode: when a write is acknowledged to the client.
public enum Durability {
    /// The master acknowledges a write immediately, as Redis does. In a network partition, `isolationTimeoutMillis`
    /// limits how long it accepts writes that may be lost.
    @JsonProperty("Async")
    ASYNC("Async", "async"),

    /// Acknowledge once a quorum of voters holds the write in memory.
    @JsonProperty("Quorum")
    QUORUM("Quorum", "quorum"),

    /// Acknowledge once a quorum of voters has the write on disk.
    @JsonProperty("QuorumFsync")
    QUORUM_FSYNC("QuorumFsync", "quorum-fsync");

    private final String word;
    private final String directive;

    Durability(String word, String directive) {
        this.word = word;
        this.directive = directive;
    }

    /// The mode's name in the custom resource.
    public String word() {
        return word;
    }

    public boolean waitsForQuorum() {
        return this != ASYNC;
    }

    /// The value of the data node's `replicaset-durability` directive.
    public String directive() {
        return directive;
    }

    /// Returns the mode with this [#directive], or empty for an unknown value from a newer release.
    public static Optional<Durability> ofDirective(String directive) {
        return Stream.of(values())
                .filter(mode -> mode.directive.equals(directive))
                .findFirst();
    }
}
