package io.redisreplicaset.operator.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/// Why the operator starts a new epoch. An epoch is like a Raft term: each change of master or voters has its own.
public enum FailoverKind {
    /// Elects the first master of a replica set, or a new first master after all voters were lost.
    @JsonProperty("Bootstrap")
    BOOTSTRAP("bootstrap"),

    @JsonProperty("Failover")
    FAILOVER("failover"),

    @JsonProperty("Switchover")
    SWITCHOVER("switchover"),

    /// Keeps the master but starts a new epoch (election term), either to change the voters or to overtake an epoch
    /// in which a node has already voted.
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

    /// Whether a serving master is replaced, which is what users call a failover. Excludes bootstrap, which is slow for
    /// unrelated reasons, and voter changes.
    public boolean replacesMaster() {
        return switch (this) {
            case FAILOVER, SWITCHOVER -> true;
            case BOOTSTRAP, VOTERS -> false;
        };
    }
}
