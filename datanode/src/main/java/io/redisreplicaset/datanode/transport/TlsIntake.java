package io.redisreplicaset.datanode.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import java.util.Objects;
import java.util.concurrent.ThreadPoolExecutor;
import org.jspecify.annotations.Nullable;

/// Between the socket and Netty's TLS handler, which keeps all that it is given while a step of the handshake is
/// computed elsewhere. So nothing is read meanwhile, and the end of the input is told behind that step.
final class TlsIntake extends ChannelDuplexHandler {
    private final ThreadPoolExecutor threads;

    private @Nullable ChannelHandlerContext context;
    private @Nullable Runnable lastStep;
    private int stepsUnderWay;
    private boolean owesRead;
    private boolean owesEndOfInput;

    TlsIntake(ThreadPoolExecutor threads) {
        this.threads = threads;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    /// Has a step of the handshake computed on another thread.
    void compute(Runnable step) {
        ChannelHandlerContext ctx = Objects.requireNonNull(context);
        stepsUnderWay++;
        Runnable task = () -> {
            step.run();
            // The step has asked the loop to go on with the handshake: this comes behind that.
            ctx.executor().execute(() -> computed(ctx));
        };
        lastStep = task;
        threads.execute(task);
    }

    private void computed(ChannelHandlerContext ctx) {
        if (--stepsUnderWay > 0 || !ctx.channel().isActive()) {
            return;
        }
        if (owesEndOfInput) {
            owesEndOfInput = false;
            ctx.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        } else if (owesRead) {
            owesRead = false;
            read(ctx);
        }
    }

    @Override
    public void read(ChannelHandlerContext ctx) {
        if (stepsUnderWay > 0) {
            owesRead = true;
        } else if (!(ctx.channel() instanceof DuplexChannel socket && socket.isInputShutdown())) {
            ctx.read();
        }
    }

    /// Half a record is kept until the rest comes, and must not keep the loop's whole buffer with it.
    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf copy;
        try {
            copy = ownCopy(ctx, (ByteBuf) message);
        } catch (OutOfMemoryError _) {
            closeNow(); // the buffers are full of what others are sent
            return;
        }
        ctx.fireChannelRead(copy);
    }

    /// Releases the original.
    static ByteBuf ownCopy(ChannelHandlerContext ctx, ByteBuf shared) {
        try {
            return ctx.alloc().directBuffer(shared.readableBytes()).writeBytes(shared);
        } finally {
            shared.release();
        }
    }

    /// Nobody else hears that a record was not written, and none behind it could be decrypted.
    @Override
    public void write(ChannelHandlerContext ctx, Object record, ChannelPromise promise) {
        ChannelFuture _ = ctx.write(record, promise.unvoid().addListener(ChannelFutureListener.CLOSE_ON_FAILURE));
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent && stepsUnderWay > 0) {
            owesEndOfInput = true;
        } else {
            ctx.fireUserEventTriggered(event);
        }
    }

    /// Closes the socket, whatever the TLS handler still waits for.
    void closeNow() {
        ChannelActions.close(Objects.requireNonNull(context));
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (stepsUnderWay > 0) {
            threads.remove(lastStep);
        }
        ctx.fireChannelInactive();
    }
}
