package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/// The state of replication from an external server. Also used as the reason of the `SourceLinked` condition.
public enum SourceState {
    /// The import from the external server has not started, because it would overwrite the replica set's data. The
    /// user must first agree to discard that data.
    @JsonProperty("HoldsData")
    HOLDS_DATA("HoldsData"),

    @JsonProperty("Connecting")
    CONNECTING("Connecting"),

    @JsonProperty("Copying")
    COPYING("Copying"),

    @JsonProperty("Following")
    FOLLOWING("Following"),

    /// Replication from the external Redis server is failing, and is being retried.
    @JsonProperty("Failing")
    FAILING("Failing"),

    /// The set follows a source that accepts no more writes, because a cut-over has closed it.
    @JsonProperty("SourceClosed")
    SOURCE_CLOSED("SourceClosed"),

    /// The replica set refuses to replicate from the external server, because it could lose data that this server
    /// lacks.
    @JsonProperty("Diverged")
    DIVERGED("Diverged"),

    /// The user removed `spec.source` before the migration had moved writes from the external server to this
    /// replica set.
    @JsonProperty("Detached")
    DETACHED("Detached"),

    @JsonProperty("CuttingOver")
    CUTTING_OVER("CuttingOver"),

    /// The migration is complete: this replica set now accepts writes in place of the external server.
    @JsonProperty("CutOver")
    CUT_OVER("CutOver"),

    /// This replica set was migrated to another one, which has copied its data and now accepts the writes.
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
