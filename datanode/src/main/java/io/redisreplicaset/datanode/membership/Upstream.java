package io.redisreplicaset.datanode.membership;

/// A replica's assigned upstream, and the epoch of that assignment.
public record Upstream(long epoch, String host, int port) {
    public static final int MAX_HOST_LENGTH = 255;

    public Upstream {
        IdentifierRules.requireEpoch(epoch);
        IdentifierRules.requireWord("host", host, MAX_HOST_LENGTH);
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("port: expected 1 to 65535, got " + port);
        }
    }

    boolean isAt(String otherHost, int otherPort) {
        return host.equals(otherHost) && port == otherPort;
    }

    /// The address as `host:port`, as shown in the status map.
    public String address() {
        return host + ":" + port;
    }
}
