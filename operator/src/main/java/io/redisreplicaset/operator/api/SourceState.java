package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/// The state of replication from an external server. Also used as the reason of the `SourceLinked` condition.
public enum SourceState {
    /// The replica set already holds data, and ignores the source until the user agrees to discard that data.
    @JsonProperty("HoldsData")
    HOLDS_DATA("HoldsData"),

    @JsonProperty("Connecting")
    CONNECTING("Connecting"),

    @JsonProperty("Copying")
    COPYING("Copying"),

    @JsonProperty("Following")
    FOLLOWING("Following"),

    /// Replication from the source fails, and is being retried.
    @JsonProperty("Failing")
    FAILING("Failing"),

    /// The source may lack data that the replica set holds, so replication is refused.
    @JsonProperty("Diverged")
    DIVERGED("Diverged"),

    /// `spec.source` was removed before the cut-over, the step that moves writes from the external server to this set.
    @JsonProperty("Detached")
    DETACHED("Detached"),

    @JsonProperty("CuttingOver")
    CUTTING_OVER("CuttingOver"),

    /// The cut-over is complete: this replica set accepts writes.
    @JsonProperty("CutOver")
    CUT_OVER("CutOver"),

    /// Another replica set replicated from this one, and has taken over the writes.
    @JsonProperty("Yielded")
    YIELDED("Yielded");

    private final String word;

    SourceState(String word) {
        this.word = word;
    }

    public String word() {
        return word;
    }
}
