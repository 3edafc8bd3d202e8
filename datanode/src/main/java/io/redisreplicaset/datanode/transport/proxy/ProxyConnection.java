package io.redisreplicaset.datanode.transport.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.DuplexChannel;
import io.redisreplicaset.datanode.login.LoginCall;
import io.redisreplicaset.datanode.membership.MasterRoute;
import io.redisreplicaset.datanode.resp.ReplyParser;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.client.ProxyFrame;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import io.redisreplicaset.datanode.transport.socket.ConnectionAddresses;
import io.redisreplicaset.datanode.transport.socket.HostResolver;
import io.redisreplicaset.datanode.transport.socket.SocketOptions;
import io.redisreplicaset.datanode.transport.tls.TlsInboundThrottle;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The connection over which this node forwards one client to the master. It logs in and asks the master to accept the
/// client. After that it copies bytes in both directions, and parses only the [ProxyFrame] headers.
final class ProxyConnection extends ChannelInboundHandlerAdapter {
    private static final int CONNECT_TIMEOUT_MILLIS = 1000;
    private static final int MAX_ANSWER_BYTES = 4096;

    private final MasterPort port;
    private final MainEventLoop mainLoop;
    private final List<String> announcement;
    private final byte @Nullable [] state;
    private final MasterRoute.There master;
    private final Listener listener;
    private final ReplyParser answers = new ReplyParser(MAX_ANSWER_BYTES);
    private final ProxyFrame.Reader frames = new ProxyFrame.Reader();
    private @Nullable Channel channel;
    private @Nullable LoginCall login;
    private long computedAheadNanos;
    private int answersDue;
    private boolean isAccepted;
    private boolean isAbandoned;
    private boolean requestsHaveEnded;

    /// Receives the proxy connection's events on the main thread. None follow [#abandon].
    interface Listener {
        /// Called when the master has agreed to serve the client that this node forwards to it.
        void onAccepted();

        /// The master has rejected the client or is unreachable.
        void refused(String why);

        /// Receives a chunk of a frame from the master.
        ///
        /// @param bytes the payload, which the listener must release
        void onFrame(ProxyFrame kind, ByteBuf bytes);

        /// All currently available replies have been read.
        void repliesRead();

        /// Signals backpressure: whether the connection to the master can take more client input.
        void readsMore(boolean wanted);

        /// The connection closed after the master had accepted the client.
        void closed();
    }

    /// @param announcement the command that asks the master to serve the forwarded client
    /// @param state the client's serialized connection state, sent as that command's last argument. It is null for
    ///     a master of an older release, which sends plain replies without frame headers
    ProxyConnection(
            MasterPort port,
            List<String> announcement,
            byte @Nullable [] state,
            MasterRoute.There master,
            Listener listener) {
        this.port = port;
        this.mainLoop = port.mainLoop();
        this.announcement = announcement;
        this.state = state;
        this.master = master;
        this.listener = listener;
    }

    MasterRoute.There master() {
        return master;
    }

    void open() {
        Optional<ChannelHandlerContext> spare = port.spares().take(master.host(), master.port(), this);
        if (spare.isPresent()) {
            channel = spare.get().channel();
            computedAheadNanos = computingNanos();
            channelActive(spare.get());
        } else {
            HostResolver.resolve(master.host(), master.port(), mainLoop.tasks(), this::connect, this::failed);
        }
    }

    private void connect(InetSocketAddress target) {
        if (isAbandoned) {
            return;
        }
        ChannelFuture opening = mainLoop.dial(
                        () -> mainLoop.encryption().secureProxy(mainLoop.kind().client()))
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                .handler(this)
                .connect(target);
        channel = opening.channel();
        ChannelActions.onFailure(opening, () -> failed("no connection"));
    }

    /// How long this node has taken to compute its side of the connection's TLS handshake, including the wait for a
    /// worker thread.
    long computingNanos() {
        TlsInboundThrottle intake = channel == null ? null : channel.pipeline().get(TlsInboundThrottle.class);
        return intake == null ? 0 : intake.computingNanos() - computedAheadNanos;
    }

    private void failed(String why) {
        if (!isAbandoned) {
            isAbandoned = true;
            listener.refused(why);
        }
    }

    /// Closes the connection without notifying the listener.
    void abandon() {
        isAbandoned = true;
        Channel open = channel;
        if (open != null) {
            ChannelActions.close(open);
        }
    }

    private Channel channel() {
        Channel open = channel;
        if (open == null) {
            throw new IllegalStateException("the link is not open");
        }
        return open;
    }

    // ---- Logging in, and asking the master to accept the client

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        if (isAbandoned) {
            ChannelActions.close(ctx);
            return;
        }
        SocketOptions.tuneRelay(ctx.channel());
        LoginCall call =
                port.password().call(ConnectionAddresses.of(ctx.channel()).remote());
        login = call;
        ask(ctx, call.hello(), false);
    }

    private void ask(ChannelHandlerContext ctx, List<String> ofLogin, boolean announces) {
        RespWriter question = new RespWriter(512);
        question.array(ofLogin.size());
        ofLogin.forEach(question::bulk);
        if (announces) {
            question.array(announcement.size() + (state == null ? 0 : 1));
            announcement.forEach(question::bulk);
            if (state != null) {
                question.bulk(state);
            }
        }
        answersDue = announces ? 2 : 1;
        ByteBuf bytes = ctx.alloc().directBuffer(question.length());
        bytes.writeBytes(question.buffer(), 0, question.length());
        ChannelActions.write(ctx, bytes);
        ctx.flush();
    }

    private void takeAnswer(ChannelHandlerContext ctx, ByteBuf bytes) {
        // Read the master's login replies one line at a time. The same buffer may already hold replies for the client,
        // which must not be consumed here.
        int lineBytes = bytes.bytesBefore((byte) '\n') + 1;
        byte[] arrived = new byte[lineBytes > 0 ? lineBytes : bytes.readableBytes()];
        bytes.readBytes(arrived);
        answers.feed(arrived, 0, arrived.length);
        RespValue answer = answers.next();
        if (answer == null || --answersDue > 0) {
            return;
        }
        LoginCall call = login;
        login = null;
        if (call == null) {
            finishHandshake(answer);
        } else {
            proveAndAsk(ctx, call.proof(answer.asText()));
        }
    }

    /// Logs in to the master, and asks it to serve the forwarded client.
    ///
    /// @param proof this node's login command. It is empty if the other node failed to prove that it belongs to
    ///     this replica set, and nothing is sent then
    private void proveAndAsk(ChannelHandlerContext ctx, Optional<List<String>> proof) {
        if (proof.isEmpty()) {
            failed("the peer failed to authenticate as a member of this set: " + LoginCall.POSSIBLE_CAUSES);
            return;
        }
        ask(ctx, proof.get(), true);
    }

    private void finishHandshake(RespValue answer) {
        if (answer instanceof RespValue.Failure(String why)) {
            failed(why);
        } else {
            isAccepted = true;
            listener.onAccepted();
        }
    }

    // ---- Relaying bytes between the client and the master

    /// Queues client input for the master, and takes ownership of the buffer.
    void send(ByteBuf bytes) {
        Channel open = channel();
        ChannelFuture _ = open.write(copyIfSmall(bytes), open.voidPromise());
    }

    /// Copies a small slice of a read buffer to the heap. Otherwise the slice would keep the whole buffer allocated
    /// while it waits for a slow receiver, and memory limits would count only the slice.
    private static ByteBuf copyIfSmall(ByteBuf bytes) {
        if (!bytes.isDirect() || bytes.readableBytes() >= MainEventLoop.READ_BYTES / 2) {
            return bytes;
        }
        ByteBuf copy = Unpooled.wrappedBuffer(ByteBufUtil.getBytes(bytes));
        bytes.release();
        return copy;
    }

    boolean takesMore() {
        return channel().isWritable();
    }

    void flush() {
        Channel open = channel();
        open.flush();
        if (!open.isWritable()) {
            listener.readsMore(false);
        }
    }

    /// Forwards the client's half-close to the master after the last request. The master can still reply.
    void endOfRequests() {
        if (requestsHaveEnded) {
            return;
        }
        requestsHaveEnded = true;
        Channel open = channel();
        ChannelFuture _ = open.writeAndFlush(open.alloc().buffer(0)).addListener(written -> {
            if (written.isSuccess() && open instanceof DuplexChannel duplex) {
                ChannelFuture _ = duplex.shutdownOutput();
            }
        });
    }

    void readMore(boolean wanted) {
        Channel open = channel();
        if (open.config().isAutoRead() != wanted) {
            open.config().setAutoRead(wanted);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            while (!isAccepted && !isAbandoned && bytes.isReadable()) {
                takeAnswer(ctx, bytes);
            }
            if (state != null && !isAbandoned) {
                frames.read(bytes, this::deliver);
            } else if (bytes.isReadable()) {
                deliver(ProxyFrame.REPLIES, bytes.retain());
            }
        } catch (RespProtocolException broken) {
            ended(String.valueOf(broken.getMessage()));
        } finally {
            bytes.release();
        }
    }

    private void deliver(ProxyFrame kind, ByteBuf bytes) {
        if (isAbandoned) {
            bytes.release();
        } else {
            listener.onFrame(kind, copyIfSmall(bytes));
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (isAccepted && !isAbandoned) {
            listener.repliesRead();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (isAccepted && !isAbandoned) {
            listener.readsMore(ctx.channel().isWritable());
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        ended("the connection was closed");
    }

    private void ended(String why) {
        if (isAbandoned) {
            return;
        }
        if (isAccepted) {
            isAbandoned = true;
            listener.closed();
        } else {
            failed(why);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException || cause instanceof OutOfMemoryError) {
            ChannelActions.close(ctx);
        } else {
            mainLoop.fail(cause);
        }
    }
}
