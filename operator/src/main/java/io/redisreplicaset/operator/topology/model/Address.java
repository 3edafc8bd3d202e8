package io.redisreplicaset.operator.topology.model;

/// A data node's network address.
public record Address(String host, int port) {
    /// Returns `host:port`, the format used in a data node's status.
    @Override
    public String toString() {
        return host + ":" + port;
    }
}
