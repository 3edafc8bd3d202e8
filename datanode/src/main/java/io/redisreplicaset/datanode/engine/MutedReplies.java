package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.command.Client;
import io.redisreplicaset.datanode.resp.RespOverflowException;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.function.Consumer;

/// CLIENT REPLY OFF and SKIP: what a command answers goes nowhere. What is pushed to the client meanwhile, the
/// confirmations of its subscriptions among it, takes another way and arrives.
final class MutedReplies {
    private final RespWriter muted;

    /// A reply takes the same heap, whether it is sent or not.
    MutedReplies(EngineCore core) {
        this.muted = core.newReplies(512);
    }

    /// Whether what is written there goes nowhere.
    boolean swallow(RespWriter reply) {
        return reply.equals(muted);
    }

    /// Gives a late answer, unless the client wants none.
    void answer(Client client, RespWriter reply, Consumer<RespWriter> answer) {
        boolean isMuted = client.replyMode() != Client.ReplyMode.ON;
        answer.accept(isMuted ? mute(client) : reply);
        if (isMuted) {
            settleReplyMode(client, reply, true);
        }
    }

    /// Where the next reply to a client that wants none is written.
    RespWriter mute(Client client) {
        muted.clear();
        muted.protocol(client.protocol());
        return muted;
    }

    /// After a request: SKIP counts for one only.
    void settleReplyMode(Client client, RespWriter reply, boolean wasMuted) {
        switch (client.replyMode()) {
            // CLIENT REPLY ON is the first that is answered again.
            case ON -> passOn(wasMuted ? muted.length() : 0, reply);
            case OFF -> {}
            case SKIP_NEXT -> client.replyMode(Client.ReplyMode.SKIPPING);
            case SKIPPING -> client.replyMode(Client.ReplyMode.ON);
        }
        muted.clear(); // a large one would stay on the heap
    }

    /// That can be the reply of a whole transaction, and may have no room behind those that wait to be sent.
    private void passOn(int bytes, RespWriter reply) {
        try {
            reply.raw(muted.buffer(), 0, bytes);
        } catch (RespOverflowException _) {
            reply.failBehind(reply.length(), CommandFailures.TOO_LARGE);
        }
    }
}
