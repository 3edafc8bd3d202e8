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

/// Sits between the socket and Netty's TLS handler, and pauses reading while a handshake task runs on another thread,
/// since that handler would buffer without limit. EOF and close events are deferred too: the task holds the SSLEngine's
/// lock, and the event loop must not block on it.
///
/// Also limits the unsent records that TLS generates itself, such as replies to `KeyUpdate`, which no session accounts
/// for. A record counts as such if no session output is outstanding.
public final class TlsInboundThrottle extends ChannelDuplexHandler {
    /// Limits unsent TLS protocol records, at several times the number that a handshake needs.
    private static final int MAX_OWN_RECORDS = 64;

    /// The assumed payload of a TLS record, for estimating how many records a write produces. Deliberately low, so
    /// that application data never counts against the limit on unsent protocol records.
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

    /// An upper bound on the TLS records still to be produced from the session's output.
    private long sessionRecords;

    private boolean isSessionFlushing;
    private int unsentOwnRecords;

    TlsInboundThrottle(ThreadPoolExecutor threads) {
        this.threads = threads;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    /// Runs a TLS handshake task on a worker thread.
    void compute(Runnable step) {
        ChannelHandlerContext ctx = Objects.requireNonNull(context);
        if (stepsUnderWay++ == 0) {
            computingSinceNanos = System.nanoTime();
        }
        Runnable task = () -> {
            step.run();
            // Report completion on the event loop. This runs after SslHandler's own continuation, which `step` has just
            // queued there.
            ctx.executor().execute(() -> computed(ctx));
        };
        lastStep = task;
        threads.execute(task);
    }

    public boolean isComputing() {
        return stepsUnderWay > 0;
    }

    /// The total time that handshake tasks have spent queued and running.
    public long computingNanos() {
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
            // The flush has encrypted all application output, so further records come from the TLS protocol itself.
            sessionRecords = 0;
        }
        isSessionFlushing = false;
        ctx.flush();
    }

    /// Closes the connection if a record cannot be written. No other handler sees that failure, and the peer could not
    /// decrypt later records.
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
        if (unsentOwnRecords > MAX_OWN_RECORDS) {
            ctx.fireExceptionCaught(new SSLException("more than " + MAX_OWN_RECORDS
                    + " TLS protocol records are queued because the peer is not reading"));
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

    /// Closes the socket immediately, bypassing the TLS handler.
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
