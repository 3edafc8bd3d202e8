package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/// Why the operator starts a new epoch. An epoch is like a Raft term: each change of master or voters has its own.
public enum FailoverKind {
    /// Elects the first master of a new replica set. Also used to start over after all voting nodes have lost their
    /// disks.
    @JsonProperty("Bootstrap")
    BOOTSTRAP("bootstrap"),

    @JsonProperty("Failover")
    FAILOVER("failover"),

    @JsonProperty("Switchover")
    SWITCHOVER("switchover"),

    /// Re-elects the current master in a new epoch. This either changes which nodes may vote, or moves the master past
    /// a newer epoch in which some node has already voted.
    @JsonProperty("Voters")
    VOTERS("change of voters");

    private final String words;

    FailoverKind(String words) {
        this.words = words;
    }

    /// The name used in human-readable messages.
    public String words() {
        return words;
    }

    /// Whether this election replaces an existing master, which users call a failover. The first election does not
    /// count, since it is slow for unrelated reasons. Neither does a change of the voting nodes.
    public boolean replacesMaster() {
        return switch (this) {
            case FAILOVER, SWITCHOVER -> true;
            case BOOTSTRAP, VOTERS -> false;
        };
    }
}
