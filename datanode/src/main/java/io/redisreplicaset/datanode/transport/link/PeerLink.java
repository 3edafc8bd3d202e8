package io.redisreplicaset.datanode.transport.link;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.redisreplicaset.datanode.engine.member.Heartbeats;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.login.LoginCall;
import io.redisreplicaset.datanode.membership.HeartbeatAnswer;
import io.redisreplicaset.datanode.membership.PeerAddress;
import io.redisreplicaset.datanode.resp.ReplyParser;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import io.redisreplicaset.datanode.transport.socket.ConnectionAddresses;
import io.redisreplicaset.datanode.transport.socket.HostResolver;
import io.redisreplicaset.datanode.transport.standby.ConnectionSorter;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// One heartbeat connection to a peer. Sends heartbeats, and reports each reply with the time its request was sent.
///
/// A connection without replies is replaced. After a partition or a power-off it would otherwise stay half-open until
/// TCP's next retransmission, which backs off to two minutes.
final class PeerLink {
    private static final int CONNECT_TIMEOUT_MILLIS = 1000;
    private static final int MAX_ANSWER_BYTES = 64 * 1024;

    /// The limit of unanswered heartbeats. A stalled peer gets no more until it replies.
    private static final int MAX_UNANSWERED = 32;

    private static final int ANSWER_FIELDS = 6;
    private static final int COMMITTED_EPOCH_FIELD = 8;
    private static final int SAVED_SLOTS_FIELD = 9;

    private final PeerAddress address;
    private final MainEventLoop mainLoop;
    private final Heartbeats.Listener listener;
    private final InternalPassword password;
    private final ReplyDeadline deadline;
    private final Deque<Long> askedAtNanos = new ArrayDeque<>();
    private final RespWriter scratch = new RespWriter(512);

    private @Nullable ChannelHandlerContext context;
    private boolean isOpening;

    /// Whether the peer has authenticated and this node has sent its own credentials, so that heartbeats may be sent.
    private boolean isLoggedIn;

    private boolean isClosed;

    PeerLink(
            PeerAddress address,
            MainEventLoop mainLoop,
            Heartbeats.Listener listener,
            InternalPassword password,
            ReplyDeadline deadline) {
        this.address = address;
        this.mainLoop = mainLoop;
        this.listener = listener;
        this.password = password;
        this.deadline = deadline;
    }

    PeerAddress address() {
        return address;
    }

    /// Sends a heartbeat, or starts connecting if there is no connection.
    void beat(long nowNanos) {
        ChannelHandlerContext ctx = context;
        if (ctx != null) {
            if (deadline.isExceeded(nowNanos)) {
                ChannelActions.close(ctx);
            } else if (isLoggedIn) {
                sendHeartbeat(ctx, nowNanos);
            }
        } else if (!isOpening && !isClosed) {
            isOpening = true;
            HostResolver.resolve(address.host(), address.port(), mainLoop.tasks(), this::connect, _ -> failed());
        }
    }

    private void connect(InetSocketAddress target) {
        if (isClosed) {
            return;
        }
        ChannelActions.onFailure(
                new Bootstrap()
                        .group(mainLoop.eventLoop())
                        .channelFactory(mainLoop::newLink)
                        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                        .option(ChannelOption.TCP_NODELAY, true)
                        .handler(new Handler())
                        .connect(target),
                this::failed);
    }

    private void failed() {
        isOpening = false;
        if (!isClosed) {
            listener.disconnected(address.name());
        }
    }

    private void sendHeartbeat(ChannelHandlerContext ctx, long nowNanos) {
        if (askedAtNanos.size() >= MAX_UNANSWERED) {
            return;
        }
        askedAtNanos.addLast(nowNanos);
        List<String> question = new ArrayList<>(List.of("REPLICASET", "HEARTBEAT"));
        question.addAll(listener.requestArguments());
        send(ctx, question);
    }

    private void send(ChannelHandlerContext ctx, List<String> words) {
        send(ctx, "", words);
    }

    private void send(ChannelHandlerContext ctx, String preface, List<String> words) {
        scratch.clear();
        scratch.raw(Ascii.bytes(preface));
        scratch.array(words.size());
        words.forEach(scratch::bulk);
        ByteBuf bytes = ctx.alloc().directBuffer(scratch.length());
        bytes.writeBytes(scratch.buffer(), 0, scratch.length());
        ChannelActions.write(ctx, bytes);
        ctx.flush();
    }

    void close() {
        isClosed = true;
        ChannelHandlerContext ctx = context;
        if (ctx != null) {
            ChannelActions.close(ctx);
        }
    }

    private final class Handler extends ChannelInboundHandlerAdapter {
        private final ReplyParser replies = new ReplyParser(MAX_ANSWER_BYTES);

        /// The mutual challenge-response login in progress; null once the peer has answered the challenge.
        private @Nullable LoginCall login;

        private boolean awaitsLogin;

        @Override
        public void channelActive(ChannelHandlerContext ctx) {
            isOpening = false;
            if (isClosed) {
                ChannelActions.close(ctx);
                return;
            }
            context = ctx;
            deadline.restart(mainLoop.nanos());
            askedAtNanos.clear();
            isLoggedIn = false;
            LoginCall call = password.call(ConnectionAddresses.of(ctx.channel()).remote());
            login = call;
            send(ctx, ConnectionSorter.HEARTBEAT_PREFACE, call.hello());
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            try {
                byte[] arrived = new byte[bytes.readableBytes()];
                bytes.readBytes(arrived);
                replies.feed(arrived, 0, arrived.length);
                for (RespValue reply = replies.next(); reply != null; reply = replies.next()) {
                    take(ctx, reply);
                }
            } catch (RespProtocolException broken) {
                ChannelActions.close(ctx);
            } finally {
                bytes.release();
            }
        }

        private void take(ChannelHandlerContext ctx, RespValue reply) {
            deadline.restart(mainLoop.nanos());
            LoginCall call = login;
            if (call != null) {
                login = null;
                logIn(ctx, call.proof(reply.asText()));
                return;
            }
            if (awaitsLogin) {
                awaitsLogin = false;
                return;
            }
            Long askedAt = askedAtNanos.pollFirst();
            if (askedAt != null
                    && reply instanceof RespValue.Sequence(List<RespValue> fields)
                    && fields.size() >= ANSWER_FIELDS) {
                listener.answered(address.name(), askedAt, answer(fields));
            } else {
                // An error reply (wrong password, different replica set, still loading) does not count as a heartbeat.
                ChannelActions.close(ctx);
            }
        }

        /// Answers the peer's authentication challenge, and sends the first heartbeat without waiting for the
        /// result. If the peer rejects the login, it rejects the heartbeat too.
        ///
        /// @param proof the login command; empty if the peer itself failed to authenticate, which closes the
        ///     connection
        private void logIn(ChannelHandlerContext ctx, Optional<List<String>> proof) {
            if (proof.isEmpty()) {
                ChannelActions.close(ctx);
                return;
            }
            awaitsLogin = true;
            isLoggedIn = true;
            send(ctx, proof.get());
            sendHeartbeat(ctx, mainLoop.nanos());
        }

        private static HeartbeatAnswer answer(List<RespValue> fields) {
            var answer = new HeartbeatAnswer(
                    fields.get(0).asText(),
                    fields.get(1).asText(),
                    asLong(fields.get(2)),
                    fields.get(3).asText(),
                    asLong(fields.get(4)),
                    asLong(fields.get(5)),
                    longOrZero(fields, ANSWER_FIELDS),
                    longOrZero(fields, ANSWER_FIELDS + 1));
            return fields.size() > COMMITTED_EPOCH_FIELD
                    ? answer.withCommittedEpoch(asLong(fields.get(COMMITTED_EPOCH_FIELD)))
                            .withSavedSlots(longOrZero(fields, SAVED_SLOTS_FIELD))
                    : answer;
        }

        /// Reads an integer field that older releases omit, defaulting to 0.
        private static long longOrZero(List<RespValue> fields, int index) {
            return index < fields.size() ? asLong(fields.get(index)) : 0;
        }

        private static long asLong(RespValue value) {
            if (value instanceof RespValue.Int(long number)) {
                return number;
            }
            throw new RespProtocolException("heartbeat: wanted an integer, got '" + value.asText() + "'");
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            if (context != null && context.channel().equals(ctx.channel())) {
                context = null;
                if (!isClosed) {
                    listener.disconnected(address.name());
                }
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            if (cause instanceof java.io.IOException) {
                ChannelActions.close(ctx);
            } else {
                mainLoop.fail(cause);
            }
        }
    }
}
