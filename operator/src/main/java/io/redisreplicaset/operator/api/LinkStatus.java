package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Arrays;
import java.util.Optional;

/// The state of a data node's replication link, with the values that the node reports.
public enum LinkStatus {
    @JsonProperty("up")
    UP("up"),

    /// A full sync is in progress.
    @JsonProperty("sync")
    SYNC("sync"),

    @JsonProperty("down")
    DOWN("down"),

    /// The node has no replication link, as on a master.
    @JsonProperty("none")
    NONE("none");

    private final String word;

    LinkStatus(String word) {
        this.word = word;
    }

    public String word() {
        return word;
    }

    /// Parses a link state reported by a data node. Returns empty for an unknown value from a newer release.
    public static Optional<LinkStatus> of(String word) {
        return Arrays.stream(values())
                .filter(status -> status.word.equals(word))
                .findFirst();
    }
}
