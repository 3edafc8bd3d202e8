package io.redisreplicaset.datanode.transport.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.redisreplicaset.datanode.config.ReplicaSetTlsMode;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import io.redisreplicaset.datanode.transport.socket.ConnectionAddresses;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Detects from the first byte whether a new connection uses TLS. A TLS handshake starts with a control character,
/// which no RESP request does. Later handlers see the connection only after the handshake, and this handler then
/// removes itself.
///
/// ```
///   SILENT --first byte is TLS--> GREETING --whole TLS record--> WAITING --its turn--> SHAKING --done--> served
///      |                             '------------------------------'---------------------'--error, timeout--> closed
///      '--another byte, or timeout--> plaintext: served or rejected, as `plain` says
/// ```
public final class TlsDetectionHandler extends ChannelInboundHandlerAdapter implements HandshakeQueue.PendingHandshake {
    private static final byte HANDSHAKE_RECORD = 22;

    /// The size of a TLS record header: one byte of type, two of version and two of length (RFC 8446, 5.1).
    private static final int HEADER_BYTES = 5;

    private static final int MAX_RECORD_BYTES = 16_384;

    /// A TLS handshake counts as stalled after waiting this long for its peer. It then stops counting against the
    /// limit on concurrent handshakes.
    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// How to handle a plaintext connection.
    public enum Plain {
        SERVED,
        /// A plaintext client gets an error that says TLS is required, and is disconnected.
        REFUSED,
        /// A plaintext client is disconnected without a reply, as on Redis's `tls-port`.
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

    /// The ClientHello bytes buffered until the handshake may start.
    private ByteBuf hello = Unpooled.EMPTY_BUFFER;

    private boolean autoRead;

    public TlsDetectionHandler(Handshakes handshakes, Plain plain) {
        this.handshakes = handshakes;
        this.plain = plain;
    }

    /// Called twice: when the socket connects, and by [TlsSessionHandler] after the handshake.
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
        // Make the channel cache its addresses, so that they can be logged after the socket closes.
        ConnectionAddresses _ = ConnectionAddresses.of(ctx.channel());
        autoRead = ctx.channel().config().isAutoRead();
        deadline = ctx.executor().schedule(this::expire, Handshakes.DEADLINE_SECONDS, TimeUnit.SECONDS);
        handshakes.queue().register(this);
        ChannelFuture _ = ctx.channel().closeFuture().addListener(_ -> leave());
        ctx.read();
    }

    private void expire() {
        abort("no handshake within " + Handshakes.DEADLINE_SECONDS + " seconds");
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
            handshakes.deliver(ctx, bytes, autoRead);
        } else {
            bytes.release();
            reject(ctx, "the client does not speak TLS");
        }
    }

    private void await(ChannelHandlerContext ctx, ByteBuf bytes) {
        if (state == State.SILENT) {
            state = State.GREETING;
        }
        if (!handshakes.inputBudget().canBuffer(hello, bytes)) {
            bytes.release();
            reject(ctx, Handshakes.INPUT_BUDGET_ERROR);
            return;
        }
        hello = handshakes.inputBudget().join(hello, bytes);
        ctx.channel().config().setAutoRead(false);
        if (!lacksRestOfRecord()) {
            state = State.WAITING;
            handshakes.queue().wantsHandshake(this);
        }
    }

    /// Whether to wait for more bytes of the first TLS record. Returns false if its header declares an illegal
    /// size, because TLS can reject it right away.
    private boolean lacksRestOfRecord() {
        if (hello.readableBytes() < HEADER_BYTES) {
            return true;
        }
        int length = hello.getUnsignedShort(hello.readerIndex() + HEADER_BYTES - Short.BYTES);
        return length <= MAX_RECORD_BYTES && hello.readableBytes() < HEADER_BYTES + length;
    }

    @Override
    public void startHandshake() {
        ChannelHandlerContext ctx = Objects.requireNonNull(context);
        ctx.executor().execute(() -> {
            if (state == State.WAITING) {
                state = State.SHAKING;
                ByteBuf first = hello;
                hello = Unpooled.EMPTY_BUFFER;
                watchPeer(ctx, handshakes.secureAccepted(ctx.channel(), autoRead), System.nanoTime());
                ctx.pipeline().fireChannelRead(first).fireChannelReadComplete();
            }
        });
    }

    /// Marks the TLS handshake as stalled if the peer takes too long to respond. Time that this node spends on its
    /// own cryptography is not held against the peer.
    private void watchPeer(ChannelHandlerContext ctx, TlsInboundThrottle intake, long begunNanos) {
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
    public void abort(String why) {
        ChannelHandlerContext ctx = Objects.requireNonNull(context);
        ctx.executor().execute(() -> {
            if (state == State.SILENT && plain == Plain.SERVED) {
                enter(ctx); // nothing received yet: assume an idle plaintext client
            } else if (state != State.OVER) {
                reject(ctx, why);
            }
        });
    }

    private void enter(ChannelHandlerContext ctx) {
        leave();
        ctx.pipeline().remove(this);
        ctx.fireChannelActive();
    }

    private void reject(ChannelHandlerContext ctx, String why) {
        boolean sendsError = state == State.SILENT && plain == Plain.REFUSED;
        leave();
        handshakes.failed(ctx.channel(), why);
        if (sendsError) {
            ChannelActions.write(
                    ctx, ByteBufUtil.writeAscii(ctx.alloc(), "-" + ReplicaSetTlsMode.PLAIN_REFUSAL + "\r\n"));
            ChannelActions.closeAfterWrites(ctx);
        } else {
            ChannelActions.close(ctx);
        }
    }

    private void leave() {
        state = State.OVER;
        handshakes.queue().unregister(this);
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

    /// Does not pass the close event on. The connection closed during TLS setup, so later handlers were never told
    /// that it had opened.
    @Override
    public void channelInactive(ChannelHandlerContext ctx) {}

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {}
}
