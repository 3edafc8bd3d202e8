package io.redisreplicaset.datanode.transport;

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
import io.netty.util.ReferenceCountUtil;
import io.redisreplicaset.datanode.config.SetTls;
import io.redisreplicaset.datanode.failure.PlainReason;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/// Makes a TLS connection look like a plain one to the session or link behind it: it is connected and active when the
/// handshake is done, it closes at once, and nothing that the peer sends counts as a fault of the node.
final class TlsGate extends ChannelDuplexHandler {
    /// How long the socket may take to accept the last record.
    private static final long FAREWELL_MILLIS = 100;

    private final Handshakes handshakes;
    private final TlsIntake intake;
    private final SSLEngine engine;
    private final boolean readsByItself;

    /// Of a link, until the handshake is done.
    private @Nullable ChannelPromise connecting;

    private boolean isOpen;
    private boolean isOver;
    private boolean isClosing;

    TlsGate(Handshakes handshakes, TlsIntake intake, SSLEngine engine, boolean readsByItself) {
        this.handshakes = handshakes;
        this.intake = intake;
        this.engine = engine;
        this.readsByItself = readsByItself;
    }

    /// During the handshake the TLS handler asks for each read.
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
        Addresses _ = Addresses.of(ctx.channel());
        ctx.read();
    }

    private void open(ChannelHandlerContext ctx) {
        if (isOpen || isOver || !ctx.channel().isActive()) {
            return;
        }
        isOpen = true;
        Channel channel = ctx.channel();
        channel.attr(Passage.ARRIVAL).set(peerIsCertified() ? SetTls.Arrival.CERTIFIED : SetTls.Arrival.TLS);
        channel.config().setAutoRead(readsByItself);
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
        // Nothing behind a close: a record before this one may have been dropped.
        if (isOpen && !isClosing) {
            handshakes.deliver(ctx, (ByteBuf) message, readsByItself);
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

    /// The peer has said by TLS that it sends no more, and may keep its socket open until it hears the same.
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

    /// The connection is closed behind this, when the peer has been sent its alert.
    private void fail(ChannelHandlerContext ctx, Throwable cause) {
        if (isOver) {
            return;
        }
        isOver = true;
        // Netty's text may quote the bytes, and those may be a password.
        Throwable told =
                cause instanceof NotSslRecordException ? new SSLException("the peer does not speak it") : cause;
        if (told instanceof SSLException || !(told instanceof IOException)) {
            handshakes.failed(ctx.channel(), PlainReason.of(told).replaceFirst("^TLS: ", ""));
        }
        if (connecting != null && !isOpen) {
            // Later: whoever waits for it closes the socket, and the peer is to get its alert first.
            ChannelPromise waiting = connecting;
            ctx.executor().execute(() -> waiting.tryFailure(told));
        }
    }

    /// The peer is told of the end by TLS only where nothing else waits for it: what is queued is lost, and free at
    /// once.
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
                    .schedule(() -> intake.closeNow(ctx.newPromise()), FAREWELL_MILLIS, TimeUnit.MILLISECONDS);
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
