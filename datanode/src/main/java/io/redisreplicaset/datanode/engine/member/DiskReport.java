package io.redisreplicaset.datanode.engine.member;

/// What the status tells of a member's disk.
///
/// @param canPromise a promise can be written now. A full disk still takes one: `node.meta` has its room
/// @param error what the disk refuses, in plain words; empty where all is well
/// @param isAwaited the node holds writes that it will ack when the disk has them
/// @param lacksBase the node acks nothing before its append-only file has a new base
/// @param savedPercent how far a long save is; 100 where none runs
record DiskReport(
        boolean canPromise,
        String error,
        boolean isAwaited,
        boolean lacksBase,
        int savedPercent,
        MetaStore.Space space) {}
