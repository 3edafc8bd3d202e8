package io.redisreplicaset.datanode.membership;

/// The kinds of status change that a node pushes to clients that have subscribed with `REPLICASET WATCH`.
public enum StatusEvent {
    ROLE("role"),
    PEER("peer"),
    WRITES("writes"),
    COMMITTED("committed"),
    INTACT("intact"),
    SYNCED("synced"),
    SHUTDOWN("shutdown");

    private final String word;

    StatusEvent(String word) {
        this.word = word;
    }

    public String word() {
        return word;
    }
}
