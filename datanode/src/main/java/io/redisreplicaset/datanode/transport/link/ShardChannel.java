package io.redisreplicaset.datanode.transport.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.redisreplicaset.datanode.engine.slots.ShardLink;
import io.redisreplicaset.datanode.failure.PlainReason;
import io.redisreplicaset.datanode.login.InternalPassword;
import io.redisreplicaset.datanode.login.LoginCall;
import io.redisreplicaset.datanode.resp.ReplyParser;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import io.redisreplicaset.datanode.transport.socket.ConnectionAddresses;
import io.redisreplicaset.datanode.transport.socket.HostResolver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A [ShardLink] over a socket. It uses TLS if replication does.
public final class ShardChannel implements ShardLink {
    private static final int CONNECT_TIMEOUT_MILLIS = 2000;
    private static final int MAX_REPLY_BYTES = 64 * 1024;
    private static final long REPLY_TIMEOUT_SECONDS = 15;

    private final MainEventLoop loop;
    private final InternalPassword password;
    private final ReplyDeadline deadline =
            new ReplyDeadline(TimeUnit.SECONDS.toNanos(REPLY_TIMEOUT_SECONDS), TimeUnit.SECONDS.toNanos(1));
    private final RespWriter unsent = new RespWriter();
    private final Deque<Integer> unansweredSizes = new ArrayDeque<>();
    private long unansweredBytes;
    private @Nullable ChannelHandlerContext context;
    private boolean isLoggedIn;
    private Optional<String> failure = Optional.empty();

    private ShardChannel(MainEventLoop loop, InternalPassword password) {
        this.loop = loop;
        this.password = password;
    }

    public static ShardLink.Connector connector(MainEventLoop loop, InternalPassword password) {
        return (host, port) -> {
            ShardChannel link = new ShardChannel(loop, password);
            HostResolver.resolve(host, port, loop.tasks(), link::connect, _ -> link.close("can't resolve " + host));
            return link;
        };
    }

    private void connect(InetSocketAddress address) {
        ChannelActions.onFailure(
                loop.dial(loop::newLink)
                        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                        .handler(new Handler())
                        .connect(address),
                () -> close("can't connect to " + address.getHostString() + ":" + address.getPort()));
    }

    @Override
    public void send(byte[]... arguments) {
        if (failure.isPresent()) {
            return;
        }
        if (unansweredSizes.isEmpty()) {
            deadline.restart(loop.nanos());
        }
        int before = unsent.length();
        unsent.request(arguments);
        unansweredSizes.addLast(unsent.length() - before);
        unansweredBytes += unsent.length() - before;
        if (isLoggedIn) {
            flush(unsent);
        }
    }

    private void sendLogin(List<String> words) {
        RespWriter request = new RespWriter();
        request.array(words.size());
        words.forEach(request::bulk);
        flush(request);
    }

    private void flush(RespWriter requests) {
        ChannelHandlerContext ctx = Objects.requireNonNull(context);
        ByteBuf bytes = ctx.alloc().directBuffer(requests.length());
        bytes.writeBytes(requests.buffer(), 0, requests.length());
        requests.truncate(0);
        ChannelActions.write(ctx, bytes);
        ctx.flush();
    }

    @Override
    public long unansweredBytes() {
        return unansweredBytes;
    }

    @Override
    public void checkDeadline(long nowNanos) {
        if (!unansweredSizes.isEmpty() && deadline.isExceeded(nowNanos)) {
            close("no reply for " + REPLY_TIMEOUT_SECONDS + " s");
        }
    }

    @Override
    public Optional<String> failure() {
        return failure;
    }

    @Override
    public void close(String why) {
        if (failure.isEmpty()) {
            failure = Optional.of(why);
            if (context != null) {
                ChannelActions.close(context);
            }
        }
    }

    private final class Handler extends ChannelInboundHandlerAdapter {
        private final ReplyParser replies = new ReplyParser(MAX_REPLY_BYTES);

        /// Null once the other node has answered the challenge.
        private @Nullable LoginCall login;

        @Override
        public void channelActive(ChannelHandlerContext ctx) {
            if (failure.isPresent()) {
                ChannelActions.close(ctx);
                return;
            }
            context = ctx;
            login = password.callShard(ConnectionAddresses.of(ctx.channel()).remote());
            sendLogin(login.hello());
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            ByteBuf bytes = (ByteBuf) message;
            try {
                replies.feed(ByteBufUtil.getBytes(bytes), 0, bytes.readableBytes());
                for (RespValue reply = replies.next(); reply != null && failure.isEmpty(); reply = replies.next()) {
                    onReply(reply);
                }
            } catch (RespProtocolException invalid) {
                close("invalid reply: " + invalid.getMessage());
            } finally {
                bytes.release();
            }
        }

        private void onReply(RespValue reply) {
            deadline.restart(loop.nanos());
            if (reply instanceof RespValue.Failure(String error)) {
                close(error);
            } else if (login != null) {
                login.proof(reply.asText())
                        .ifPresentOrElse(
                                ShardChannel.this::sendLogin,
                                () -> close("the other node has no routing map yet, " + LoginCall.POSSIBLE_CAUSES));
                login = null;
            } else if (!isLoggedIn) {
                isLoggedIn = true;
                flush(unsent);
            } else if (unansweredSizes.isEmpty()) {
                close("a reply arrived without a request");
            } else {
                unansweredBytes -= unansweredSizes.removeFirst();
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            close("the connection was closed");
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            if (cause instanceof IOException broken) {
                close(PlainReason.of(broken));
                ChannelActions.close(ctx);
            } else {
                loop.fail(cause);
            }
        }
    }
}
