package io.redisreplicaset.datanode.engine.member;

/// The disk fields of REPLICASET STATUS.
///
/// @param canPromise whether the node can save a failover vote. A full disk does not prevent that, because the file
///     (`node.meta`) is preallocated
/// @param error the current disk error; empty if there is none
/// @param isAwaited whether some writes must reach the disk before the node acknowledges them
/// @param lacksBase whether the node must finish an AOF rewrite before it acknowledges any write
/// @param awaitsSave whether the data of the last full sync has yet to reach the disk
/// @param awaitsCutover see [StageSaves#awaitsCutover]
/// @param savedPercent the progress of a long save; 100 if none is running
record DiskReport(
        boolean canPromise,
        String error,
        boolean isAwaited,
        boolean lacksBase,
        boolean awaitsSave,
        boolean awaitsCutover,
        int savedPercent,
        MetaStore.Space space) {}
