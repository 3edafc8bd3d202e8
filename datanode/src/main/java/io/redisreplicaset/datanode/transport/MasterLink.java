package io.redisreplicaset.datanode.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.socket.DuplexChannel;
import io.redisreplicaset.datanode.login.LoginCall;
import io.redisreplicaset.datanode.login.SetPassword;
import io.redisreplicaset.datanode.membership.MasterRoute;
import io.redisreplicaset.datanode.resp.ReplyParser;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The connection to the master on behalf of one client. It logs in, and asks whether the other node is the master and
/// takes the client; behind a yes it carries bytes, and knows nothing of what they mean.
final class MasterLink extends ChannelInboundHandlerAdapter {
    private static final int CONNECT_TIMEOUT_MILLIS = 1000;
    private static final int MAX_ANSWER_BYTES = 4096;

    private final OwnerLoop owner;
    private final List<String> announcement;
    private final SetPassword password;
    private final MasterRoute.There master;
    private final Listener listener;
    private final ReplyParser answers = new ReplyParser(MAX_ANSWER_BYTES);
    private @Nullable Channel channel;
    private @Nullable LoginCall login;
    private int answersDue;
    private boolean isTaken;
    private boolean isAbandoned;

    /// Hears how it goes, on the owner's thread; nothing more after [#abandon].
    interface Listener {
        /// The master takes the client.
        void taken();

        /// It does not, or can't be reached.
        void refused(String why);

        /// @param bytes the listener's to release
        void replied(ByteBuf bytes);

        /// All that was there is read.
        void repliesRead();

        /// Whether the master takes more of what the client sends.
        void readsMore(boolean wanted);

        /// Behind a yes: it is over.
        void closed();
    }

    /// @param announcement the `REPLICASET CLIENT` that asks for the client
    MasterLink(
            OwnerLoop owner,
            List<String> announcement,
            SetPassword password,
            MasterRoute.There master,
            Listener listener) {
        this.owner = owner;
        this.announcement = announcement;
        this.password = password;
        this.master = master;
        this.listener = listener;
    }

    void open() {
        HostResolver.resolve(master.host(), master.port(), owner.tasks(), this::connect, this::failed);
    }

    private void connect(InetSocketAddress target) {
        if (isAbandoned) {
            return;
        }
        ChannelFuture opening = new Bootstrap()
                .group(owner.eventLoop())
                .channelFactory(() -> owner.encryption().ofPassage(owner.kind().client()))
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLIS)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .option(ChannelOption.RECVBUF_ALLOCATOR, new FixedRecvByteBufAllocator(OwnerLoop.READ_BYTES))
                .handler(this)
                .connect(target);
        channel = opening.channel();
        ChannelActions.onFailure(opening, () -> failed("no connection"));
    }

    /// How long the link has waited for this node's own part of the handshake.
    long computingNanos() {
        TlsIntake intake = channel == null ? null : channel.pipeline().get(TlsIntake.class);
        return intake == null ? 0 : intake.computingNanos();
    }

    private void failed(String why) {
        if (!isAbandoned) {
            isAbandoned = true;
            listener.refused(why);
        }
    }

    /// Ends it without a word to the listener.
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

    // ------------------------------------------------------------------ the question

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        if (isAbandoned) {
            ChannelActions.close(ctx);
            return;
        }
        LoginCall call = password.call(Addresses.of(ctx.channel()).remote());
        login = call;
        ask(ctx, List.of(call.hello()));
    }

    private void ask(ChannelHandlerContext ctx, List<List<String>> commands) {
        RespWriter question = new RespWriter(512);
        for (List<String> words : commands) {
            question.array(words.size());
            words.forEach(question::bulk);
        }
        answersDue = commands.size();
        ByteBuf bytes = ctx.alloc().directBuffer(question.length());
        bytes.writeBytes(question.buffer(), 0, question.length());
        ChannelActions.write(ctx, bytes);
        ctx.flush();
    }

    private void takeAnswer(ChannelHandlerContext ctx, ByteBuf bytes) {
        byte[] arrived = new byte[bytes.readableBytes()];
        bytes.readBytes(arrived);
        bytes.release();
        answers.feed(arrived, 0, arrived.length);
        try {
            for (RespValue answer = answers.next(); answer != null; answer = answers.next()) {
                answersDue--;
                if (answersDue == 0) {
                    LoginCall call = login;
                    if (call == null) {
                        settle(answer);
                        return;
                    }
                    login = null;
                    proveAndAsk(ctx, call.proof(answer.asText()));
                }
            }
        } catch (RespProtocolException broken) {
            failed(String.valueOf(broken.getMessage()));
        }
    }

    /// @param proof empty where the other side did not prove that it is of the set: it hears nothing more
    private void proveAndAsk(ChannelHandlerContext ctx, Optional<List<String>> proof) {
        if (proof.isEmpty()) {
            failed("the node there does not prove that it is of this set: " + LoginCall.POSSIBLE_CAUSES);
            return;
        }
        ask(ctx, List.of(proof.get(), announcement));
    }

    private void settle(RespValue answer) {
        if (answer instanceof RespValue.Failure(String why)) {
            failed(why);
        } else {
            isTaken = true;
            listener.taken();
        }
    }

    // ------------------------------------------------------------------ the bytes

    /// Queues what the client has sent, and releases it.
    void send(ByteBuf bytes) {
        Channel open = channel();
        ChannelFuture _ = open.write(bytes, open.voidPromise());
    }

    void flush() {
        Channel open = channel();
        open.flush();
        if (!open.isWritable()) {
            listener.readsMore(false);
        }
    }

    /// The client has closed its side: the master learns it behind the last request, and may still answer.
    void endOfRequests() {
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
        if (isAbandoned) {
            bytes.release();
        } else if (isTaken) {
            listener.replied(bytes);
        } else {
            takeAnswer(ctx, bytes);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (isTaken && !isAbandoned) {
            listener.repliesRead();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (isTaken && !isAbandoned) {
            listener.readsMore(ctx.channel().isWritable());
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (isAbandoned) {
            return;
        }
        if (isTaken) {
            isAbandoned = true;
            listener.closed();
        } else {
            failed("the connection was closed");
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException) {
            ChannelActions.close(ctx);
        } else {
            owner.fail(cause);
        }
    }
}
