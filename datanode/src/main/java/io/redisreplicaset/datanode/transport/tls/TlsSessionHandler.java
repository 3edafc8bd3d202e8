package io.redisreplicaset.datanode.transport.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.AttributeKey;
import io.netty.util.ReferenceCountUtil;
import io.redisreplicaset.datanode.config.ReplicaSetTlsMode;
import io.redisreplicaset.datanode.linux.PlainReason;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import io.redisreplicaset.datanode.transport.socket.ConnectionAddresses;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/// Lets later Netty handlers treat a TLS connection like a plain one. They see it as connected only after the
/// handshake, and closing it is quick. Invalid TLS data closes the connection and is not reported as an internal error.
public final class TlsSessionHandler extends ChannelDuplexHandler {
    /// Records whether a TLS client presented a certificate. Absent on plaintext connections.
    public static final AttributeKey<ReplicaSetTlsMode.ClientSecurity> CLIENT_SECURITY =
            AttributeKey.valueOf("client-security");

    /// The timeout for writing the TLS close_notify record.
    private static final long CLOSE_NOTIFY_MILLIS = 100;

    private final Handshakes handshakes;
    private final TlsInboundThrottle intake;
    private final SSLEngine engine;
    private final boolean autoRead;

    /// The Netty future of an outgoing `connect` call. It completes only after the TLS handshake.
    private @Nullable ChannelPromise connecting;

    private boolean isOpen;
    private boolean isOver;
    private boolean isClosing;

    TlsSessionHandler(Handshakes handshakes, TlsInboundThrottle intake, SSLEngine engine, boolean autoRead) {
        this.handshakes = handshakes;
        this.intake = intake;
        this.engine = engine;
        this.autoRead = autoRead;
    }

    /// Turns Netty's automatic reading off during the TLS handshake. The TLS handler asks for more input whenever
    /// it needs some.
    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        ctx.channel().config().setAutoRead(false);
    }

    @Override
    public void connect(ChannelHandlerContext ctx, SocketAddress remote, SocketAddress local, ChannelPromise promise) {
        connecting = promise;
        ChannelFuture _ = ctx.connect(remote, local).addListener(socket -> {
            if (!socket.isSuccess()) {
                isOver = true;
                promise.tryFailure(socket.cause());
            }
        });
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        ConnectionAddresses _ = ConnectionAddresses.of(ctx.channel());
        ctx.read();
    }

    private void open(ChannelHandlerContext ctx) {
        if (isOpen || isOver || !ctx.channel().isActive()) {
            return;
        }
        isOpen = true;
        Channel channel = ctx.channel();
        channel.attr(CLIENT_SECURITY)
                .set(
                        peerIsCertified()
                                ? ReplicaSetTlsMode.ClientSecurity.CERTIFIED
                                : ReplicaSetTlsMode.ClientSecurity.TLS);
        channel.config().setAutoRead(autoRead);
        if (connecting != null) {
            connecting.trySuccess();
        }
        ctx.fireChannelActive();
    }

    private boolean peerIsCertified() {
        try {
            return engine.getSession().getPeerCertificates().length > 0;
        } catch (SSLPeerUnverifiedException _) {
            return false;
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        open(ctx);
        // Ignore input once the connection is closing. Some earlier input may already have been dropped, so the rest
        // could be misparsed as different commands.
        if (isOpen && !isClosing) {
            handshakes.deliver(ctx, (ByteBuf) message, autoRead);
        } else {
            ReferenceCountUtil.release(message);
        }
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        intake.sessionWrites(message instanceof ByteBuf bytes ? bytes.readableBytes() : 0);
        ChannelFuture _ = ctx.write(message, promise);
    }

    @Override
    public void flush(ChannelHandlerContext ctx) {
        intake.sessionFlushes();
        ctx.flush();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        switch (event) {
            case SslHandshakeCompletionEvent done when done.isSuccess() -> open(ctx);
            case SslHandshakeCompletionEvent failed -> fail(ctx, failed.cause());
            case SslCloseCompletionEvent notice when notice.isSuccess() -> endOfInput(ctx);
            case SslCloseCompletionEvent _ -> {}
            default -> ctx.fireUserEventTriggered(event);
        }
    }

    /// Handles the peer's TLS close_notify. The peer may keep its socket open until it receives one too.
    private void endOfInput(ChannelHandlerContext ctx) {
        if (engine.getUseClientMode()) {
            ChannelActions.close(ctx.channel());
        } else {
            ctx.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof DecoderException || cause instanceof IOException || cause instanceof OutOfMemoryError) {
            fail(ctx, cause instanceof DecoderException && cause.getCause() != null ? cause.getCause() : cause);
            ChannelActions.close(ctx.channel());
        } else {
            ctx.fireExceptionCaught(cause);
        }
    }

    /// Reports a TLS failure once. The connection is closed afterwards, once the alert is sent to the peer.
    private void fail(ChannelHandlerContext ctx, Throwable cause) {
        if (isOver) {
            return;
        }
        isOver = true;
        // Replace Netty's message for non-TLS input: it may quote the received bytes, which may contain a password.
        Throwable reported =
                cause instanceof NotSslRecordException ? new SSLException("the peer sent data that is not TLS") : cause;
        if (reported instanceof SSLException || !(reported instanceof IOException)) {
            handshakes.failed(ctx.channel(), PlainReason.of(reported).replaceFirst("^TLS: ", ""));
        }
        if (connecting != null && !isOpen) {
            // Report the failed connect in a later task. The caller reacts by closing the socket, and the TLS alert
            // must be sent before that.
            ChannelPromise waiting = connecting;
            ctx.executor().execute(() -> waiting.tryFailure(reported));
        }
    }

    /// Closes the connection, normally with a TLS close_notify message. If output is still queued, the socket is
    /// closed immediately instead, and that output is discarded.
    @Override
    public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
        if (isClosing) {
            ChannelFuture _ = ctx.channel().closeFuture().addListener(_ -> promise.trySuccess());
            return;
        }
        isClosing = true;
        ChannelOutboundBuffer queued = ctx.channel().unsafe().outboundBuffer();
        if (intake.isComputing() || queued == null || queued.totalPendingWriteBytes() > 0) {
            intake.closeNow(promise);
            return;
        }
        ChannelFuture _ = ctx.close(promise);
        if (ctx.channel().isOpen()) {
            Future<?> _ = ctx.executor()
                    .schedule(() -> intake.closeNow(ctx.newPromise()), CLOSE_NOTIFY_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        fail(ctx, new ClosedChannelException());
        if (isOpen) {
            ctx.fireChannelInactive();
        }
    }
}
