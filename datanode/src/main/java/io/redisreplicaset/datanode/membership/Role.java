package io.redisreplicaset.datanode.membership;

/// A data node's role in its replica set, as named in the node protocol.
public enum Role {
    /// Started, and not yet assigned a role.
    JOINING("joining"),

    /// This process was promoted to master and has not stepped down since.
    MASTER("master"),

    /// The node has stepped down as master, or has voted in an election before getting its first role. It accepts
    /// no writes until it is assigned a role.
    FENCED("fenced"),

    /// Follows another node.
    REPLICA("replica");

    private final String word;

    Role(String word) {
        this.word = word;
    }

    /// The role's name in the node protocol.
    public String word() {
        return word;
    }
}
