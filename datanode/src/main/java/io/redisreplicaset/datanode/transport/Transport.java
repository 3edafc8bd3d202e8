package io.redisreplicaset.datanode.transport;

import io.netty.channel.Channel;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ManualIoEventLoop;
import io.netty.channel.ServerChannel;

/// The source of a data node's sockets and event loops: a [TransportKind], or a simulated network.
public interface Transport {
    /// Whether writes are asynchronous, as with io_uring. A flush then only queues the write until the event loop
    /// next polls, and its completion arrives as a separate event.
    boolean defersWrites();

    /// Whether a connection can move to another event loop.
    boolean canMoveConnections();

    IoHandlerFactory handlers();

    /// Creates an event loop that the calling thread runs.
    default ManualIoEventLoop newMainLoop() {
        return new ManualIoEventLoop(Thread.currentThread(), handlers());
    }

    ServerChannel server();

    Channel client();

    /// A listener on a Unix socket.
    ///
    /// @throws IllegalArgumentException this transport has none
    ServerChannel unixServer();
}
