package io.redisreplicaset.datanode.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.SocketChannel;
import io.redisreplicaset.datanode.command.Connection;
import io.redisreplicaset.datanode.engine.replicas.ReplicaOutput;

/// The way out to one replica: slices of the stream, which all replicas share, go to the socket as they are.
///
/// No more is queued than keeps the socket busy. What is not queued stays where it is, in the stream, and costs
/// nothing that it would not cost anyway.
public final class ReplicaFeed implements ReplicaOutput {
    /// What may wait for the kernel: more than it takes at once, and little beside what may wait in the stream.
    static final long MAX_QUEUED_BYTES = 1024 * 1024;

    private final ChannelHandlerContext context;
    private long queuedBytes;

    private ReplicaFeed(ChannelHandlerContext context) {
        this.context = context;
    }

    /// The feed of a replica's connection.
    ///
    /// @param connection one that this package made
    public static ReplicaOutput of(Connection connection) {
        return new ReplicaFeed(((ClientSession) connection).context());
    }

    @Override
    public boolean canTakeMore() {
        return pendingBytes() < MAX_QUEUED_BYTES;
    }

    @Override
    public void write(ByteBuf bytes) {
        queuedBytes += bytes.readableBytes();
        ChannelActions.write(context, bytes);
    }

    @Override
    public void flush() {
        context.flush();
    }

    @Override
    public long pendingBytes() {
        ChannelOutboundBuffer buffer = context.channel().unsafe().outboundBuffer();
        return buffer == null ? 0 : buffer.totalPendingWriteBytes();
    }

    @Override
    public long sentBytes() {
        return queuedBytes - pendingBytes();
    }

    @Override
    public void delaysSmallPackets(boolean wanted) {
        if (context.channel() instanceof SocketChannel socket) {
            // On its own thread, where the socket is not closed in between.
            socket.eventLoop().execute(() -> {
                if (socket.isOpen()) {
                    socket.config().setOption(ChannelOption.TCP_NODELAY, !wanted);
                }
            });
        }
    }
}
