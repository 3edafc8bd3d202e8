package io.redisreplicaset.datanode.transport;

import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.uring.IoUring;
import io.netty.channel.uring.IoUringIoHandler;
import io.netty.channel.uring.IoUringServerSocketChannel;
import io.netty.channel.uring.IoUringSocketChannel;

/// The network I/O API, selected by the `transport` directive.
public enum TransportKind implements Transport {
    EPOLL,
    IO_URING,
    NIO;

    /// Resolves the `transport` setting, including `auto`, for this machine.
    ///
    /// @throws IllegalArgumentException the requested transport is unknown or unavailable
    public static TransportKind choose(String requested) {
        return switch (requested) {
            case "auto" -> Epoll.isAvailable() ? EPOLL : NIO;
            case "epoll" -> require(Epoll.isAvailable(), EPOLL, requested, Epoll.unavailabilityCause());
            case "io_uring" -> require(IoUring.isAvailable(), IO_URING, requested, IoUring.unavailabilityCause());
            case "nio" -> NIO;
            default ->
                throw new IllegalArgumentException(
                        "transport: expected auto, epoll, io_uring or nio, got " + requested);
        };
    }

    private static TransportKind require(boolean isAvailable, TransportKind kind, String requested, Throwable cause) {
        if (!isAvailable) {
            throw new IllegalArgumentException(
                    "transport " + requested + " is not available here: " + cause.getMessage());
        }
        return kind;
    }

    @Override
    public boolean defersWrites() {
        return this == IO_URING;
    }

    /// With io_uring it cannot, because a cancelled read may still complete.
    @Override
    public boolean canMoveConnections() {
        return this != IO_URING;
    }

    @Override
    public IoHandlerFactory handlers() {
        return switch (this) {
            case EPOLL -> EpollHandler.factory();
            case IO_URING -> IoUringIoHandler.newFactory();
            case NIO -> NioIoHandler.newFactory();
        };
    }

    @Override
    public ServerChannel server() {
        return switch (this) {
            case EPOLL -> new EpollServerSocketChannel();
            case IO_URING -> new IoUringServerSocketChannel();
            case NIO -> new NioServerSocketChannel();
        };
    }

    @Override
    public SocketChannel client() {
        return switch (this) {
            case EPOLL -> new EpollSocketChannel();
            case IO_URING -> new IoUringSocketChannel();
            case NIO -> new NioSocketChannel();
        };
    }

    @Override
    public ServerChannel unixServer() {
        return switch (this) {
            case EPOLL -> new EpollServerDomainSocketChannel();
            case NIO -> new NioServerDomainSocketChannel();
            case IO_URING -> throw new IllegalArgumentException("unixsocket needs transport epoll or nio");
        };
    }
}
