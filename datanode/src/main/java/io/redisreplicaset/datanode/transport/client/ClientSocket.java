package io.redisreplicaset.datanode.transport.client;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.unix.UnixChannel;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.engine.limits.SocketBudget;
import io.redisreplicaset.datanode.engine.port.AcceptedSocket;
import io.redisreplicaset.datanode.linux.TcpSocket;
import io.redisreplicaset.datanode.transport.socket.ChannelActions;
import io.redisreplicaset.datanode.transport.socket.ConnectionAddresses;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Bounds the kernel memory of an accepted TCP connection, and frees it at the close. A plain close leaves unsent
/// output in the kernel for minutes if the client does not read it, and cgroup v2 keeps charging it to the container.
///
/// Options are set only on the channel's event loop, where the file descriptor cannot be closed and reused meanwhile.
public final class ClientSocket extends ChannelOutboundHandlerAdapter implements AcceptedSocket {
    private static final int RECEIVE_BYTES = 256 * 1024;

    /// The kernel's initial size. One Pub/Sub message reaches the links of all subscribers, so they fill together.
    private static final int LINK_RECEIVE_BYTES = 128 * 1024;

    /// An estimate of the output that a connection has in flight.
    private static final int IN_FLIGHT_BYTES = 128 * 1024;

    /// Output up to this size never waits for the [SocketBudget].
    private static final int SMALL_FLUSH_BYTES = 8 * 1024;

    private static final int FLUSH_RETRY_MILLIS = 2;

    /// How long the last replies of a closed connection wait for a client that does not read them.
    private static final int LAST_REPLIES_MILLIS = 10_000;

    private final Channel channel;
    private final SocketBudget budget;
    private final int maxUnsentBytes;
    private @Nullable ClientSession session;
    private @Nullable Channel toMaster;
    private volatile boolean isReset;
    private boolean isFlushScheduled;

    private ClientSocket(Channel channel, SocketBudget budget) {
        this.channel = channel;
        this.budget = budget;
        this.maxUnsentBytes = budget.maxUnsentBytes();
    }

    /// Does nothing for a Unix socket, or with the NIO transport, which hides the file descriptor.
    public static void install(Channel channel, SocketBudget budget) {
        if (channel instanceof SocketChannel && channel instanceof UnixChannel) {
            channel.pipeline().addFirst(new ClientSocket(channel, budget));
            if (budget.isCharged()) {
                channel.pipeline().addFirst(new ReceiveBufferLimiter(budget, RECEIVE_BYTES));
            }
        }
    }

    public static Optional<ClientSocket> of(Channel channel) {
        return Optional.ofNullable(channel.pipeline().get(ClientSocket.class));
    }

    /// Restores the kernel's defaults.
    void uninstall() {
        channel.eventLoop().execute(() -> {
            if (channel.isOpen() && budget.open().contains(this)) {
                tcp(channel).limitUnsent(0);
                channel.pipeline().remove(this);
                if (budget.isCharged()) {
                    channel.pipeline().remove(ReceiveBufferLimiter.class);
                    tcp(channel).autotuneReceiveBuffer();
                }
            }
        });
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        if (budget.isCharged()) {
            tcp(channel).limitUnsent(maxUnsentBytes);
        }
        budget.open().add(this);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        budget.open().remove(this);
    }

    @Override
    public void flush(ChannelHandlerContext ctx) {
        ChannelOutboundBuffer buffer = channel.unsafe().outboundBuffer();
        // If flushed output is left, the socket is full, and the budget counts its refill instead.
        long bytes = buffer == null || !buffer.isEmpty() ? 0 : buffer.totalPendingWriteBytes();
        if (bytes <= SMALL_FLUSH_BYTES || budget.reserve(takenAtOnce(bytes))) {
            ctx.flush();
        } else if (!isFlushScheduled) {
            isFlushScheduled = true;
            var _ = ctx.executor().schedule(() -> retryFlush(ctx), FLUSH_RETRY_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private long takenAtOnce(long outputBytes) {
        return Math.min(outputBytes, maxUnsentBytes + IN_FLIGHT_BYTES);
    }

    private void retryFlush(ChannelHandlerContext ctx) {
        isFlushScheduled = false;
        flush(ctx);
    }

    void servedBy(ClientSession serving) {
        session = serving;
        toMaster = null;
    }

    /// Charges the connection to the master to this client, because its unread replies queue up there too.
    public void forwardedOver(Channel link) {
        session = null;
        toMaster = link;
        if (budget.isCharged() && link.isOpen()) {
            tcp(link).limitUnsent(maxUnsentBytes);
            link.pipeline().addFirst(new ReceiveBufferLimiter(budget, LINK_RECEIVE_BYTES));
        }
    }

    @Override
    public Optional<Client> client() {
        return Optional.ofNullable(session).map(ClientSession::client);
    }

    @Override
    public String remoteAddress() {
        return ConnectionAddresses.of(channel).remote();
    }

    @Override
    public long kernelBytes() {
        return queuedBytes(channel) + queuedBytes(toMaster);
    }

    /// With I/O threads the result can be stale, which the next measurement corrects.
    @Override
    public long refillBytes() {
        return refillBytes(channel) + refillBytes(toMaster);
    }

    private long refillBytes(@Nullable Channel socket) {
        ChannelOutboundBuffer buffer = socket == null ? null : socket.unsafe().outboundBuffer();
        return buffer == null || buffer.isEmpty() ? 0 : takenAtOnce(buffer.totalPendingWriteBytes());
    }

    private static long queuedBytes(@Nullable Channel socket) {
        return socket != null && socket.isOpen() ? tcp(socket).queuedBytes() : 0;
    }

    @Override
    public boolean isSlowReader() {
        // Replies that back up to the master may never have reached this socket, if its flush is waiting.
        boolean isBackedUp = toMaster != null && !toMaster.config().isAutoRead();
        return channel.isOpen() && (isBackedUp || tcp(channel).sendQueue().waitsForPeer());
    }

    boolean hasPeerClosed() {
        return !channel.isOpen() || tcp(channel).hasPeerClosed();
    }

    @Override
    public void reset() {
        isReset = true;
        budget.open().remove(this);
        ChannelActions.close(channel);
        if (toMaster != null) {
            ChannelActions.close(toMaster);
        }
    }

    @Override
    public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
        if (channel.isOpen()) {
            TcpSocket socket = tcp(channel);
            TcpSocket.SendQueue queue = socket.sendQueue();
            boolean isAbandoned = queue.isStalled() && !ChannelActions.closesGracefully(channel);
            if (isReset || isAbandoned || (queue.waitsForPeer() && truncatesOutput())) {
                socket.resetOnClose();
            } else {
                socket.abortWhenStalledFor(LAST_REPLIES_MILLIS);
            }
        }
        ChannelFuture _ = ctx.close(promise);
    }

    private boolean truncatesOutput() {
        ChannelOutboundBuffer buffer = channel.unsafe().outboundBuffer();
        return buffer != null && buffer.totalPendingWriteBytes() > 0;
    }

    static TcpSocket tcp(Channel socket) {
        return new TcpSocket(ConnectionAddresses.descriptor(socket));
    }
}
