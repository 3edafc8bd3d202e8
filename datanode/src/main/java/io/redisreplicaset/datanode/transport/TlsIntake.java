package io.redisreplicaset.datanode.transport;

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
/// computed elsewhere. So nothing is read meanwhile. The end of the input or of the connection is told behind that
/// step, which holds the lock of the engine: the loop must not wait for it.
final class TlsIntake extends ChannelDuplexHandler {
    private final ThreadPoolExecutor threads;

    private @Nullable ChannelHandlerContext context;
    private @Nullable Runnable lastStep;
    private int stepsUnderWay;
    private boolean owesRead;
    private boolean owesEndOfInput;
    private boolean owesInactive;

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

    boolean isComputing() {
        return stepsUnderWay > 0;
    }

    private void computed(ChannelHandlerContext ctx) {
        if (--stepsUnderWay > 0) {
            return;
        }
        if (owesInactive) {
            ctx.fireChannelInactive();
        } else if (owesEndOfInput) {
            owesEndOfInput = false;
            ctx.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        } else if (owesRead) {
            owesRead = false;
            read(ctx);
        }
    }

    @Override
    public void read(ChannelHandlerContext ctx) {
        if (isComputing()) {
            owesRead = true;
        } else if (!(ctx.channel() instanceof DuplexChannel socket && socket.isInputShutdown())) {
            ctx.read();
        }
    }

    /// Nobody else hears that a record was not written, and none behind it could be decrypted.
    @Override
    public void write(ChannelHandlerContext ctx, Object record, ChannelPromise promise) {
        ChannelFuture _ = ctx.write(record, promise.unvoid().addListener(ChannelFutureListener.CLOSE_ON_FAILURE));
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent && isComputing()) {
            owesEndOfInput = true;
        } else {
            ctx.fireUserEventTriggered(event);
        }
    }

    /// Closes the socket, whatever the TLS handler still waits for.
    void closeNow(ChannelPromise promise) {
        ChannelFuture _ = Objects.requireNonNull(context).close(promise);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (isComputing() && threads.remove(lastStep)) {
            stepsUnderWay--;
        }
        owesInactive = isComputing();
        if (!owesInactive) {
            ctx.fireChannelInactive();
        }
    }
}
