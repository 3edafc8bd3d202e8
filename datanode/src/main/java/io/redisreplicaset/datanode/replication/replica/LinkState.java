package io.redisreplicaset.datanode.replication.replica;

/// The state of the replication link to the upstream. See `package-info` for the transitions.
public enum LinkState {
    /// No upstream is configured.
    NONE("none"),
    /// Disconnected, and waiting for the backoff to expire.
    CONNECT("connect"),
    CONNECTING("connecting"),
    /// Waiting for the reply to the challenge-response AUTH that nodes of one replica set use. A standalone Redis
    /// server replies with an error.
    AWAITING_LOGIN("handshake"),
    AWAITING_PONG("handshake"),
    AWAITING_AUTH("handshake"),
    AWAITING_PORT("handshake"),
    AWAITING_ADDRESS("handshake"),
    AWAITING_CAPABILITIES("handshake"),
    /// Waiting for the reply to `REPLCONF version`. That command is sent only after a failed full sync, in case the
    /// master is a Valkey server that needs it.
    AWAITING_VERSION("handshake"),
    /// Waiting for the reply to `REPLCONF replicaset`, with which this node has identified itself and its replica set.
    AWAITING_SET("handshake"),
    /// Waiting for this node's failover logic to check that the upstream's epoch is not outdated.
    AWAITING_JUDGEMENT("handshake"),
    /// PSYNC was sent.
    AWAITING_VERDICT("handshake"),
    /// A full sync is starting, and the snapshot's header line has not arrived yet.
    AWAITING_SNAPSHOT("sync"),
    RECEIVING_SNAPSHOT("sync"),
    /// The snapshot has been received and is being loaded.
    LOADING_SNAPSHOT("sync"),
    CONNECTED("connected");

    private final String roleState;

    LinkState(String roleState) {
        this.roleState = roleState;
    }

    /// The name of this state in the ROLE reply.
    public String roleState() {
        return roleState;
    }

    /// Whether the link is in the handshake, up to and including the wait for the PSYNC reply.
    public boolean isHandshake() {
        return compareTo(AWAITING_LOGIN) >= 0 && compareTo(AWAITING_VERDICT) <= 0;
    }

    /// Whether a sync has been requested and is not complete. Includes the wait for the PSYNC reply, which the upstream
    /// may delay so that more replicas can share a snapshot.
    public boolean isSync() {
        return this == AWAITING_VERDICT || isTransfer();
    }

    public boolean isTransfer() {
        return compareTo(AWAITING_SNAPSHOT) >= 0 && compareTo(LOADING_SNAPSHOT) <= 0;
    }

    /// Whether there is a connection, or one is being made.
    public boolean hasConnection() {
        return compareTo(CONNECTING) >= 0;
    }
}
