package io.redisreplicaset.datanode.command.cluster;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;

/// Carries the messages of PUBLISH to the subscribers of all shards.
public interface Broadcaster {
    /// Takes a client's message.
    ///
    /// @return whether the caller must deliver and replicate it. If not, it returns in the replication stream
    /// @throws ErrorReply there is no memory for the message
    boolean publish(byte[] channel, byte[] message);

    /// Handles REPLICASET PUBLISH from another data node.
    void receive(Client link, Request request, RespWriter reply);
}
