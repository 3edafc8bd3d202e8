package io.redisreplicaset.datanode.engine.propagation;

import io.redisreplicaset.datanode.replication.ReplicationStream;

/// The stages that follow an executed write: the replication stream, the AOF, and the wait of its reply for both.
public record WritePath(
        ReplicationStream stream,
        Propagation propagation,
        AofBuffer aofBuffer,
        ReplyGate replyGate,
        BackPressure backPressure,
        Mastership mastership) {}
