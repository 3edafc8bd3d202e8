package io.redisreplicaset.datanode.engine.port;

/// The server's role and state, as needed to decide whether a command may run.
public interface ServerState {
    boolean isLoading();

    /// Whether an RDB is being loaded, possibly while the old data set is still served.
    boolean isLoadingSnapshot();

    boolean isReplica();

    boolean replicaIsReadOnly();

    /// Whether this replica's link is down and `replica-serve-stale-data` is off.
    boolean hidesStaleData();

    /// Whether writes are rejected because the last RDB save failed.
    boolean failedToSave();

    /// `min-replicas-to-write` is not met.
    boolean lacksGoodReplicas();

    DataGate gate();
}
