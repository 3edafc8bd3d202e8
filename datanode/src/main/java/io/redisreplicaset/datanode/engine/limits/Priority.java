package io.redisreplicaset.datanode.engine.limits;

/// What a reservation may take memory from, lowest first. [MemoryPressure] lists the steps.
enum Priority {
    /// A request that can still be refused. It gets only garbage and deleted values.
    CLIENT,

    /// A running command that must not stop: it is replicated, or its script or transaction has written. It also gets
    /// the memory of clients' buffers, the snapshot and lagging replicas.
    ATOMIC,

    /// The replication stream or the AOF between two commands, where the data can be defragmented too.
    STREAM
}
