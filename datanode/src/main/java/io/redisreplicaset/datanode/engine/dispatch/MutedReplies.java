package io.redisreplicaset.datanode.engine.dispatch;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.resp.RespOverflowException;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.function.Consumer;

/// CLIENT REPLY OFF and SKIP: discards command replies. Push messages, including subscription confirmations, are still
/// delivered.
final class MutedReplies {
    private final RespWriter muted;

    /// Uses the normal reply limits, because a discarded reply takes as much memory as a sent one.
    MutedReplies(MemoryLimits memoryLimits) {
        this.muted = memoryLimits.newReplies(512);
    }

    /// Whether `reply` is the buffer for discarded replies.
    boolean isDiscarded(RespWriter reply) {
        return reply.equals(muted);
    }

    /// Writes a deferred reply, unless the client has turned replies off.
    void answer(Client client, RespWriter reply, Consumer<RespWriter> answer) {
        boolean isMuted = client.replyMode() != Client.ReplyMode.ON;
        answer.accept(isMuted ? mute(client) : reply);
        if (isMuted) {
            advanceReplyMode(client, reply, true);
        }
    }

    /// Returns the scratch buffer for a reply that will be discarded.
    RespWriter mute(Client client) {
        muted.clear();
        muted.protocol(client.protocol());
        return muted;
    }

    /// Advances the reply mode after a request, since SKIP applies to one request only.
    void advanceReplyMode(Client client, RespWriter reply, boolean wasMuted) {
        switch (client.replyMode()) {
            // CLIENT REPLY ON itself gets a reply.
            case ON -> {
                if (wasMuted) {
                    passOn(reply);
                }
            }
            case OFF -> {}
            case SKIP_NEXT -> client.replyMode(Client.ReplyMode.SKIPPING);
            case SKIPPING -> client.replyMode(Client.ReplyMode.ON);
        }
        muted.clear(); // frees the buffer if the reply was large
    }

    /// Sends a reply that was going to be discarded, because the request ran CLIENT REPLY ON. It can be a large
    /// EXEC reply, so it may overflow the output buffer.
    private void passOn(RespWriter reply) {
        int mark = reply.length();
        try {
            muted.writeTo(reply.asSink());
        } catch (RespOverflowException _) {
            reply.replaceWithError(mark, ErrorReply.replyTooLarge().text());
        }
    }
}
