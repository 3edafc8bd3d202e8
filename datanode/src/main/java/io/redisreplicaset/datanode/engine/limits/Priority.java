package io.redisreplicaset.datanode.engine.limits;

/// The priority of a memory reservation, lowest first. It decides which memory [MemoryPressure] may reclaim.
enum Priority {
    /// A request that can still be refused. It gets only garbage and deleted values.
    CLIENT,

    /// A running command that must not stop: it is replicated, or its script or transaction has written. It also gets
    /// the memory of clients' buffers, the snapshot and lagging replicas.
    ATOMIC,

    /// The replication stream or the AOF between two commands, where the data can be defragmented too.
    STREAM
}
