package io.redisreplicaset.datanode.engine.snapshot;

/// Decides what may cancel a snapshot job in order to start its own.
public enum SnapshotPriority {
    /// The job of a digest, which any other snapshot cancels. Writes never wait for it, it gives up its memory on
    /// demand, and neither its progress nor its failure is reported in INFO. It must not replace a file.
    EXPENDABLE,

    /// The job of a slot migration, which a full sync or a blocking save cancels. A job that needs the event loop must
    /// not have a higher priority, because a blocking save would wait for it in vain.
    PREEMPTIBLE,

    /// The job of a save, a full sync or an AOF rewrite. Other snapshots wait for it, but FLUSHALL and shutdown may
    /// cancel it.
    NORMAL
}
