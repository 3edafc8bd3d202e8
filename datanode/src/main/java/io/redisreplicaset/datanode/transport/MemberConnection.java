package io.redisreplicaset.datanode.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.redisreplicaset.datanode.login.LoginCall;
import io.redisreplicaset.datanode.resp.ReplyParser;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.transport.socket.ConnectionAddresses;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A RESP connection to another data node. It runs the mutual login, parses replies, and times out each step.
public abstract class MemberConnection extends OutgoingConnection {
    /// The timeouts of the steps. None shortens another, so each must cover only one round trip.
    ///
    /// @param login applies to each of the two replies of the login
    /// @param reply how long the other node may be silent while a request is unanswered
    /// @param checkInterval the longest normal interval between calls to [#checkDeadline]
    public record Timeouts(Duration connect, Duration login, Duration reply, Duration checkInterval) {}

    private final Timeouts timeouts;
    private final Function<String, LoginCall> logins;
    private final ReplyDeadline deadline;
    private final ReplyParser replies = new ReplyParser(MAX_UNPARSED_BYTES);

    /// Null once the other node has answered the challenge.
    private @Nullable LoginCall login;

    private boolean isLoggedIn;
    private int unanswered;

    /// @param logins starts a login to the given `ip:port`
    protected MemberConnection(MainEventLoop mainLoop, Timeouts timeouts, Function<String, LoginCall> logins) {
        super(mainLoop);
        this.timeouts = timeouts;
        this.logins = logins;
        this.deadline = new ReplyDeadline(timeouts.checkInterval().toNanos());
    }

    /// Called when the other node has authenticated. A request that is written here is flushed with this node's own
    /// proof, which saves a round trip.
    protected void onPeerVerified() {}

    /// Called when the other node has accepted this node's proof.
    protected void onLoggedIn() {}

    /// Handles the reply to the oldest request. An error reply closes the connection instead, with it as the reason.
    protected abstract void onReply(RespValue reply);

    public final void connect(String host, int port) {
        connect(host, port, timeouts.connect());
    }

    protected final boolean isLoggedIn() {
        return isLoggedIn;
    }

    /// Must be called once for each request.
    protected final void expectReply() {
        if (unanswered++ == 0 && isLoggedIn) {
            deadline.restart(mainLoop.nanos());
        }
    }

    /// Closes the connection if the login or a reply is overdue.
    public void checkDeadline(long nowNanos) {
        Duration timeout = isLoggedIn ? timeouts.reply() : timeouts.login();
        boolean isWaiting = isOpen() && (!isLoggedIn || unanswered > 0);
        if (isWaiting && deadline.isExceeded(nowNanos, timeout.toNanos())) {
            close("no reply " + (isLoggedIn ? "" : "to the login ") + "for " + timeout.toSeconds() + " s");
        }
    }

    @Override
    protected void onOpen() {
        deadline.restart(mainLoop.nanos());
        login = logins.apply(ConnectionAddresses.of(channel()).remote());
        write(login.hello());
        channel().flush();
    }

    @Override
    protected final void onBytes(ByteBuf bytes) {
        replies.feed(ByteBufUtil.getBytes(bytes), 0, bytes.readableBytes());
        for (RespValue reply = replies.next(); reply != null && !isClosed(); reply = replies.next()) {
            deadline.restart(mainLoop.nanos());
            dispatch(reply);
        }
    }

    private void dispatch(RespValue reply) {
        if (login != null) {
            answerChallenge(login, reply);
        } else if (reply instanceof RespValue.Failure(String error)) {
            close(error);
        } else if (!isLoggedIn) {
            isLoggedIn = true;
            onLoggedIn();
        } else if (unanswered == 0) {
            close("a reply arrived without a request");
        } else {
            unanswered--;
            onReply(reply);
        }
    }

    private void answerChallenge(LoginCall call, RespValue challenge) {
        login = null;
        Optional<List<String>> proof = call.proof(challenge.asText());
        if (proof.isPresent()) {
            write(proof.get());
            onPeerVerified();
            channel().flush();
        } else if (challenge instanceof RespValue.Failure(String error)) {
            close("the other node rejected the login: " + error);
        } else {
            close("the other node failed to authenticate: " + loginFailureCauses());
        }
    }

    protected String loginFailureCauses() {
        return LoginCall.POSSIBLE_CAUSES;
    }
}
