package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.nio.charset.StandardCharsets;

/// Keeps replies off a replica's connection, where they would corrupt the replication stream.
public final class ReplicaStrayReply {
    private static final int MAX_SHOWN_BYTES = 512;

    private ReplicaStrayReply() {}

    /// Disconnects a replica whose command produced a reply, and logs the reply.
    public static void drop(NodeLog log, Client replica, RespWriter reply) {
        CommandSpec command = replica.lastCommand();
        String name = command == null ? "unknown" : command.name();
        int shown = reply.isContiguous() ? Math.min(reply.length(), MAX_SHOWN_BYTES) : 0;
        String text = new String(reply.buffer(), 0, shown, StandardCharsets.UTF_8).strip();
        if (text.startsWith("-")) {
            log.warning("== CRITICAL == This master is sending an error to its replica: '" + text.substring(1)
                    + "' after processing the command '" + name + "'");
        }
        log.warning(
                "Replica generated a reply to command '" + name + "', disconnecting it: " + text.replace("\r\n", " "));
        replica.connection().close();
    }
}
