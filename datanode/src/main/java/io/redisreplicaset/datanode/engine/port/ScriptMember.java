package io.redisreplicaset.datanode.engine.port;

/// The replica set membership operations needed to supervise a long script.
public interface ScriptMember {
    BusyLimits.MemberState memberState(long nowNanos);

    /// Whether the master's lease has expired, and writes are waiting for heartbeats to renew it.
    boolean awaitsLease(long nowNanos);

    /// Whether a switchover pause is the only reason that writes are closed.
    boolean isOnlyPaused(long nowNanos);

    /// Gives up the master's role if there are peers, so that one of them takes over.
    void resign(long nowNanos);
}
