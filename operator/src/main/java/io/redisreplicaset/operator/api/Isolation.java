package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/// How a master behaves when it cannot reach a majority of its replica set.
public enum Isolation {
    /// A master that cannot reach a majority refuses reads and writes after `isolationTimeoutMillis`, because a new
    /// master may have been elected.
    @JsonProperty("CloseWrites")
    CLOSE_WRITES("close-writes"),

    /// The master keeps accepting writes without a majority. A replica set of one or two nodes needs this mode to
    /// stay writable.
    @JsonProperty("KeepWriting")
    KEEP_WRITING("keep-writing");

    private final String directive;

    Isolation(String directive) {
        this.directive = directive;
    }

    /// The value of the data node's `replicaset-isolation` directive.
    public String directive() {
        return directive;
    }
}
