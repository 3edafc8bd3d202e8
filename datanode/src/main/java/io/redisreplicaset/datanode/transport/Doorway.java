package io.redisreplicaset.datanode.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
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
///   SILENT --the first byte begins a handshake--> SHAKING --done--> the session
///      |                                             '--failed, or too slow--> closed
///      '--another byte, or none in time--> as `plain` says
/// ```
/// No request begins with that byte, which is a control character.
final class Doorway extends ChannelInboundHandlerAdapter {
    private static final byte HANDSHAKE_RECORD = 22;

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
        SHAKING,
        OVER
    }

    private final Handshakes handshakes;
    private final Plain plain;

    private State state = State.SILENT;
    private @Nullable ChannelHandlerContext context;
    private @Nullable Future<?> deadline;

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
            case OVER -> {}
        }
    }

    private void begin(ChannelHandlerContext ctx) {
        context = ctx;
        // A channel remembers its addresses, which the log may want when the socket is closed.
        Addresses _ = Addresses.of(ctx.channel());
        deadline = ctx.executor()
                .schedule(
                        () -> giveUp("no handshake within " + Handshakes.DEADLINE_SECONDS + " seconds"),
                        Handshakes.DEADLINE_SECONDS,
                        TimeUnit.SECONDS);
        handshakes.came(this);
        ChannelFuture _ = ctx.channel().closeFuture().addListener(_ -> leave());
        ctx.read();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (state != State.SILENT || !bytes.isReadable()) {
            bytes.release();
        } else if (bytes.getByte(bytes.readerIndex()) == HANDSHAKE_RECORD) {
            state = State.SHAKING;
            handshakes.secureAccepted(ctx.channel());
            ctx.pipeline().fireChannelRead(bytes);
        } else if (plain == Plain.SERVED) {
            enter(ctx);
            // A client that waits for a master keeps these bytes, and must not keep the loop's whole buffer with them.
            ctx.fireChannelRead(ctx.channel().config().isAutoRead() ? bytes : TlsIntake.ownCopy(ctx, bytes));
        } else {
            bytes.release();
            turnAway(ctx, "the client does not speak TLS");
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (state == State.SILENT) {
            ctx.read();
        }
    }

    /// Waits no longer; any thread may call it.
    void giveUp(String why) {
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
        handshakes.left(this);
        if (deadline != null) {
            deadline.cancel(false);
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
