package io.redisreplicaset.datanode.engine.port;

/// Why the server itself pauses writes. Each reason is cleared separately, and CLIENT UNPAUSE clears none.
public enum WritePauseReason {
    SHUTDOWN,
    FAILOVER,
    BACKUP
}
