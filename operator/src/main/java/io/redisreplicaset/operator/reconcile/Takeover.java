package io.redisreplicaset.operator.reconcile;

/// When a standby operator takes the lease from its holder, in order of rising urgency.
public enum Takeover {
    /// Wait for the lease to expire, because all sets are healthy.
    AT_EXPIRY,

    /// Take the lease before it expires, but only if the leader has stopped renewing it. Used when a replica set
    /// may be unhealthy.
    IF_SILENT,

    /// Take the lease immediately, because a failover is overdue: the leader is stuck, or cannot reach the data nodes.
    NOW
}
