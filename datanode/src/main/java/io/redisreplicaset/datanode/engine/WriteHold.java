package io.redisreplicaset.datanode.engine;

/// Why the node itself holds writes back. Each reason ends on its own, and CLIENT UNPAUSE ends none.
public enum WriteHold {
    SHUTDOWN,
    FAILOVER
}
