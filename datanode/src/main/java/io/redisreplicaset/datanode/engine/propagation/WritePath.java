package io.redisreplicaset.datanode.engine.propagation;

import io.redisreplicaset.datanode.replication.ReplicationStream;

/// The components that handle a write after it has run. They send it to the replicas and the AOF, and delay its reply
/// until it is safe.
public record WritePath(
        ReplicationStream stream,
        Propagation propagation,
        AofBuffer aofBuffer,
        ReplyGate replyGate,
        ReadBarrier readBarrier,
        BackPressure backPressure,
        Mastership mastership) {}
