package io.redisreplicaset.datanode.warmup;

import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.transport.listener.LoopbackClient;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A replica of a [ScratchMaster] that discards the replication stream, so that the master runs its code to send one.
final class ScratchReplica implements Closeable {
    private static final Pattern POSITION = Pattern.compile("(?s)master_replid:(\\w+).*?master_repl_offset:(\\d+)");

    private final LoopbackClient link;
    private long offset;

    private ScratchReplica(LoopbackClient link) {
        this.link = link;
    }

    /// Joins the stream at its end, with a partial resync.
    static ScratchReplica attach(ScratchMaster node, String[] login) throws IOException {
        ScratchReplica replica = new ScratchReplica(node.connectPlaintext());
        try {
            replica.handshake(login);
        } catch (IOException failed) {
            replica.close();
            throw failed;
        }
        return replica;
    }

    private void handshake(String[] login) throws IOException {
        link.send(List.of(login, new String[] {"INFO", "replication"}));
        link.awaitReplies(1);
        Matcher position = POSITION.matcher(
                link.nextReply() instanceof RespValue.Bulk info
                        ? new String(info.bytes(), StandardCharsets.UTF_8)
                        : "");
        if (!position.find()) {
            throw new IOException("INFO has no replication offset");
        }
        offset = Long.parseLong(position.group(2));
        send("PSYNC", position.group(1), Long.toString(offset + 1));
        if (!(link.nextReply() instanceof RespValue.Simple(String reply) && reply.startsWith("CONTINUE"))) {
            throw new IOException("the scratch master refused a partial resync");
        }
    }

    /// Acknowledges what has arrived. The offset may lag, because the reply to PSYNC can come with part of the stream.
    void acknowledge() throws IOException {
        offset += link.discardInput();
        send("REPLCONF", "ACK", Long.toString(offset));
    }

    private void send(String... words) throws IOException {
        link.send(Collections.singletonList(words));
    }

    @Override
    public void close() throws IOException {
        link.close();
    }
}
