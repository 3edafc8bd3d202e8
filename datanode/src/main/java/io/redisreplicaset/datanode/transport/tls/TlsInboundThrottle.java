package io.redisreplicaset.datanode.transport.tls;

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

/// Sits between the socket and Netty's TLS handler, and limits the memory that a peer can make it use.
///
/// While a worker thread computes a handshake step, reading is paused, because Netty would buffer input without limit.
/// EOF and close events wait too, because they would block the event loop on the SSLEngine lock that the worker holds.
///
/// It also limits unsent messages of TLS itself, such as replies to `KeyUpdate`, which client output limits do not
/// cover. Anything written while no application output is pending counts as such a message.
public final class TlsInboundThrottle extends ChannelDuplexHandler {
    /// The connection is closed if more than this many TLS control messages are queued because the peer is not
    /// reading. A handshake needs far fewer.
    private static final int MAX_OWN_RECORDS = 64;

    /// Used to estimate how many TLS records a write produces. Records beyond the estimate are taken for TLS
    /// control messages, which are limited. The value is low so that the estimate is never too small.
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

    /// The most TLS records that encrypting the pending application output can produce.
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
            // Tell the event loop that this TLS handshake step is done. `step` has already queued Netty's own follow-up
            // task there, so that one runs first.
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
            // All application output is now encrypted. Any further TLS record must be a control message, such as a
            // reply to `KeyUpdate`.
            sessionRecords = 0;
        }
        isSessionFlushing = false;
        ctx.flush();
    }

    /// Writes a TLS record, and closes the connection if that fails. The peer could not decrypt anything after a
    /// missing record, and no other handler would notice the failure.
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
