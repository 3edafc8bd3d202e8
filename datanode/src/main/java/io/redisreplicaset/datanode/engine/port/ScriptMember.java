package io.redisreplicaset.datanode.engine.port;

/// Lets the code that supervises a long script read this node's failover state, and make it step down as master.
public interface ScriptMember {
    BusyLimits.MemberState memberState(long nowNanos);

    /// Whether the master's lease (its time-limited right to accept writes) has expired, so that writes wait for
    /// heartbeats to renew it.
    boolean awaitsLease(long nowNanos);

    /// Whether writes are blocked only because the operator has paused them for a planned change of master.
    boolean isOnlyPaused(long nowNanos);

    /// Whether a connected replica of this master has reported at least this offset.
    boolean hasReplicaAt(long offset);

    /// Gives up the master's role if there are peers, so that one of them takes over.
    void resign(long nowNanos);
}
