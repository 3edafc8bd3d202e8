package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/// One word for how a set stands to a server outside of it. It is also the reason of the condition `SourceLinked`.
public enum SourceState {
    /// The set is in use, and goes on as if it had no source until a person gives its data up.
    @JsonProperty("HoldsData")
    HOLDS_DATA("HoldsData"),

    @JsonProperty("Connecting")
    CONNECTING("Connecting"),

    @JsonProperty("Copying")
    COPYING("Copying"),

    @JsonProperty("Following")
    FOLLOWING("Following"),

    /// The source can't be followed, and is tried again.
    @JsonProperty("Failing")
    FAILING("Failing"),

    /// The source may lack what the set holds, and is not followed.
    @JsonProperty("Diverged")
    DIVERGED("Diverged"),

    /// `spec.source` was removed without a cut-over.
    @JsonProperty("Detached")
    DETACHED("Detached"),

    @JsonProperty("CuttingOver")
    CUTTING_OVER("CuttingOver"),

    /// The set takes the writes.
    @JsonProperty("CutOver")
    CUT_OVER("CutOver"),

    /// Another set has followed this one, and takes the writes.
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
