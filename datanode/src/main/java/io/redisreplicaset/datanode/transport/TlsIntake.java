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
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Between the socket and Netty's TLS handler, which keeps all that it is given while a step of the handshake is
/// computed elsewhere. So nothing is read meanwhile. The end of the input or of the connection is told behind that
/// step, which holds the lock of the engine: the loop must not wait for it.
///
/// TLS also writes by itself, such as an answer to each `KeyUpdate`. No session sees those records, so they are bounded
/// here: a record is TLS's own when the session has written nothing that it could carry.
final class TlsIntake extends ChannelDuplexHandler {
    /// Several times what a handshake takes.
    private static final int MOST_OWN_RECORDS = 64;

    /// Well below what a full record carries, so that no record of a session is taken for one of TLS.
    private static final int BYTES_PER_RECORD = 4096;

    private final ThreadPoolExecutor threads;

    private @Nullable ChannelHandlerContext context;
    private @Nullable Runnable lastStep;
    private int stepsUnderWay;
    private boolean owesRead;
    private boolean owesEndOfInput;
    private boolean owesInactive;
    private long computingSinceNanos;
    private long computedNanos;

    /// At most so many records are still to come of what the session has written.
    private long sessionRecords;

    private boolean isSessionFlushing;
    private int unsentOwnRecords;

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
        if (stepsUnderWay++ == 0) {
            computingSinceNanos = System.nanoTime();
        }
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

    /// How long steps have waited for their thread, and run on it.
    long computingNanos() {
        return computedNanos + (isComputing() ? System.nanoTime() - computingSinceNanos : 0);
    }

    private void computed(ChannelHandlerContext ctx) {
        if (--stepsUnderWay > 0) {
            return;
        }
        computedNanos += System.nanoTime() - computingSinceNanos;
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

    void sessionWrites(int bytes) {
        sessionRecords += 1L + bytes / BYTES_PER_RECORD;
    }

    void sessionFlushes() {
        isSessionFlushing = true;
    }

    @Override
    public void flush(ChannelHandlerContext ctx) {
        if (isSessionFlushing && !isComputing()) {
            // All that the session wrote is in records now.
            sessionRecords = 0;
        }
        isSessionFlushing = false;
        ctx.flush();
    }

    /// Nobody else hears that a record was not written, and none behind it could be decrypted.
    @Override
    public void write(ChannelHandlerContext ctx, Object record, ChannelPromise promise) {
        ChannelPromise sent = promise.unvoid().addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
        if (sessionRecords > 0) {
            sessionRecords--;
        } else if (record instanceof ByteBuf bytes && bytes.isReadable()) {
            unsentOwnRecords++;
            ChannelFuture _ = sent.addListener(_ -> unsentOwnRecords--);
        }
        ChannelFuture _ = ctx.write(record, sent);
        if (unsentOwnRecords > MOST_OWN_RECORDS) {
            ctx.fireExceptionCaught(
                    new SSLException("more than " + MOST_OWN_RECORDS + " answers of TLS itself wait for the peer"));
        }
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
