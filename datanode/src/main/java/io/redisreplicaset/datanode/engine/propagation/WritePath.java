package io.redisreplicaset.datanode.engine.propagation;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import io.redisreplicaset.datanode.resp.RespWriter;

/// The components that handle a write after it has run. They send it to the replicas and the AOF, and delay its reply
/// until it is safe.
public record WritePath(
        ReplicationStream stream,
        Propagation propagation,
        AofBuffer aofBuffer,
        ReplyGate replyGate,
        ReadBarrier readBarrier,
        BackPressure backPressure,
        Mastership mastership) {
    /// Sends replies, or holds them in the [ReplyGate] until the data that they reveal is committed.
    public void passReplies(Client client, RespWriter replies, boolean revealsData, long nowNanos) {
        replyGate.pass(client, replies, revealsData, readBarrier.register(revealsData), nowNanos);
    }
}
