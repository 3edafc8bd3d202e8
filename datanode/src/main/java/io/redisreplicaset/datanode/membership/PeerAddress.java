package io.redisreplicaset.datanode.membership;

/// The name and address of another data node in the replica set.
public record PeerAddress(String name, String host, int port) {
    public PeerAddress {
        IdentifierRules.requireWord("name", name, IdentifierRules.MAX_NAME_LENGTH);
        IdentifierRules.requireWord("host", host, Upstream.MAX_HOST_LENGTH);
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("port: expected 1 to 65535, got " + port);
        }
    }
}
