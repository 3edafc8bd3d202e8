package io.redisreplicaset.datanode.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.redisreplicaset.datanode.config.SetTls;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// A connection to a port that takes TLS, until its session may hear of it. Then this handler leaves the pipeline.
///
/// ```
///   SILENT --the first byte begins a handshake--> GREETING --a whole record--> WAITING --its turn--> SHAKING
///      |                                              '---------------------------'---------------------|
///      |                                                              closed <--failed, or too slow-----|
///      |                                                         the session <--done--------------------'
///      '--another byte, or none in time--> as `plain` says
/// ```
/// No request begins with that byte, which is a control character.
final class Doorway extends ChannelInboundHandlerAdapter implements HandshakeQueue.Newcomer {
    private static final byte HANDSHAKE_RECORD = 22;

    /// A record begins with its type, a version of two bytes, and a length of two bytes (RFC 8446, 5.1).
    private static final int HEADER_BYTES = 5;

    private static final int MOST_RECORD_BYTES = 16_384;

    /// How long a handshake may wait for its peer, and keep its place.
    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// What becomes of a connection without TLS.
    enum Plain {
        SERVED,
        /// With one line that says why.
        REFUSED,
        /// Without a word, as on Redis's `tls-port`.
        CLOSED
    }

    private enum State {
        SILENT,
        GREETING,
        WAITING,
        SHAKING,
        OVER
    }

    private final Handshakes handshakes;
    private final Plain plain;

    private State state = State.SILENT;
    private @Nullable ChannelHandlerContext context;
    private @Nullable Future<?> deadline;
    private @Nullable Future<?> stallCheck;

    /// What has come of the handshake before its turn.
    private ByteBuf hello = Unpooled.EMPTY_BUFFER;

    private boolean readsByItself;

    Doorway(Handshakes handshakes, Plain plain) {
        this.handshakes = handshakes;
        this.plain = plain;
    }

    /// Comes twice: from the socket, and from the [TlsGate] behind the handshake.
    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        switch (state) {
            case SILENT -> begin(ctx);
            case SHAKING -> enter(ctx);
            case GREETING, WAITING, OVER -> {}
        }
    }

    private void begin(ChannelHandlerContext ctx) {
        context = ctx;
        // A channel remembers its addresses, which the log may want when the socket is closed.
        Addresses _ = Addresses.of(ctx.channel());
        readsByItself = ctx.channel().config().isAutoRead();
        deadline = ctx.executor().schedule(this::expire, Handshakes.DEADLINE_SECONDS, TimeUnit.SECONDS);
        handshakes.queue().came(this);
        ChannelFuture _ = ctx.channel().closeFuture().addListener(_ -> leave());
        ctx.read();
    }

    private void expire() {
        giveUp("no handshake within " + Handshakes.DEADLINE_SECONDS + " seconds");
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (state == State.OVER || !bytes.isReadable()) {
            bytes.release();
        } else if (state != State.SILENT || bytes.getByte(bytes.readerIndex()) == HANDSHAKE_RECORD) {
            await(ctx, bytes);
        } else if (plain == Plain.SERVED) {
            enter(ctx);
            handshakes.deliver(ctx, bytes, readsByItself);
        } else {
            bytes.release();
            turnAway(ctx, "the client does not speak TLS");
        }
    }

    private void await(ChannelHandlerContext ctx, ByteBuf bytes) {
        if (state == State.SILENT) {
            state = State.GREETING;
        }
        if (!handshakes.room().hasRoomFor(hello, bytes)) {
            bytes.release();
            turnAway(ctx, Handshakes.NO_ROOM);
            return;
        }
        hello = handshakes.room().join(hello, bytes);
        ctx.channel().config().setAutoRead(false);
        if (!lacksRestOfRecord()) {
            state = State.WAITING;
            handshakes.queue().wantsHandshake(this);
        }
    }

    /// A record that is too long is not waited for: TLS refuses it by its header.
    private boolean lacksRestOfRecord() {
        if (hello.readableBytes() < HEADER_BYTES) {
            return true;
        }
        int length = hello.getUnsignedShort(hello.readerIndex() + HEADER_BYTES - Short.BYTES);
        return length <= MOST_RECORD_BYTES && hello.readableBytes() < HEADER_BYTES + length;
    }

    @Override
    public void shakeHands() {
        ChannelHandlerContext ctx = Objects.requireNonNull(context);
        ctx.executor().execute(() -> {
            if (state == State.WAITING) {
                state = State.SHAKING;
                ByteBuf first = hello;
                hello = Unpooled.EMPTY_BUFFER;
                watchPeer(ctx, handshakes.secureAccepted(ctx.channel(), readsByItself), System.nanoTime());
                ctx.pipeline().fireChannelRead(first).fireChannelReadComplete();
            }
        });
    }

    /// The time that this node takes for its own steps is not held against the peer.
    private void watchPeer(ChannelHandlerContext ctx, TlsIntake intake, long begunNanos) {
        long leftNanos = STALL_NANOS - (System.nanoTime() - begunNanos - intake.computingNanos());
        if (leftNanos <= 0) {
            handshakes.queue().hasStalled(this);
        } else {
            long pauseNanos = intake.isComputing() ? STALL_NANOS : leftNanos;
            stallCheck =
                    ctx.executor().schedule(() -> watchPeer(ctx, intake, begunNanos), pauseNanos, TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (state == State.SILENT || state == State.GREETING) {
            ctx.read();
        }
    }

    @Override
    public void giveUp(String why) {
        ChannelHandlerContext ctx = Objects.requireNonNull(context);
        ctx.executor().execute(() -> {
            if (state == State.SILENT && plain == Plain.SERVED) {
                enter(ctx); // a pool's connection that is not needed yet
            } else if (state != State.OVER) {
                turnAway(ctx, why);
            }
        });
    }

    private void enter(ChannelHandlerContext ctx) {
        leave();
        ctx.pipeline().remove(this);
        ctx.fireChannelActive();
    }

    private void turnAway(ChannelHandlerContext ctx, String why) {
        boolean isTold = state == State.SILENT && plain == Plain.REFUSED;
        leave();
        handshakes.failed(ctx.channel(), why);
        if (isTold) {
            ChannelActions.write(ctx, ByteBufUtil.writeAscii(ctx.alloc(), "-" + SetTls.PLAIN_REFUSAL + "\r\n"));
            ChannelActions.closeBehindWrites(ctx);
        } else {
            ChannelActions.close(ctx);
        }
    }

    private void leave() {
        state = State.OVER;
        handshakes.queue().left(this);
        hello.release();
        hello = Unpooled.EMPTY_BUFFER;
        if (deadline != null) {
            deadline.cancel(false);
        }
        if (stallCheck != null) {
            stallCheck.cancel(false);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            ChannelActions.close(ctx);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        ChannelActions.close(ctx);
        if (!(cause instanceof IOException)) {
            ctx.fireExceptionCaught(cause);
        }
    }

    /// The session has not heard of the beginning either.
    @Override
    public void channelInactive(ChannelHandlerContext ctx) {}

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {}
}
