package io.redisreplicaset.operator.node;

import java.util.HexFormat;

/// The internal users with which this program authenticates to a data node. See `docs/development/node-protocol.md` for
/// their permissions.
public enum SetUser {
    /// May control the data nodes, but not read their data.
    OPERATOR("replicaset"),

    /// May fetch RDB snapshots, but not control the data nodes.
    BACKUP("replicaset:backup");

    private final String word;

    SetUser(String word) {
        this.word = word;
    }

    String word() {
        return word;
    }

    /// Returns this user's password. The backup password is a MAC of the replica set's internal password, so it rotates
    /// with that password without revealing it.
    public String password(String setPassword) {
        return switch (this) {
            case OPERATOR -> setPassword;
            case BACKUP -> HexFormat.of().formatHex(NodeLogin.mac(setPassword, "replicaset-user-1 " + word));
        };
    }
}
