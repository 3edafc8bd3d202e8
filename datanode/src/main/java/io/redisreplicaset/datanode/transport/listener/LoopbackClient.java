package io.redisreplicaset.datanode.transport.listener;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.redisreplicaset.datanode.engine.Sessions;
import io.redisreplicaset.datanode.resp.ReplyParser;
import io.redisreplicaset.datanode.resp.RespValue;
import io.redisreplicaset.datanode.resp.RespWriter;
import io.redisreplicaset.datanode.transport.MainEventLoop;
import io.redisreplicaset.datanode.transport.client.ClientSession;
import io.redisreplicaset.datanode.transport.client.SessionHandoff;
import io.redisreplicaset.datanode.transport.tls.TlsDetectionHandler;
import io.redisreplicaset.datanode.transport.tls.TlsPolicy;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;

/// A blocking client of an engine in the same process, over TCP on the loopback interface.
///
/// The client listens and the engine's side dials, so no other process can ever send the engine a command. The
/// listening socket is closed as soon as the two are connected.

public final class LoopbackClient implements Closeable {
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int MAX_REPLY_BYTES = 1 << 20;

    private final Socket socket;
    private final RespWriter output = new RespWriter();
    private final ReplyParser replies = new ReplyParser(MAX_REPLY_BYTES);
    private final byte[] input = new byte[8192];

    private LoopbackClient(Socket socket) {
        this.socket = socket;
    }

    /// Connects to an engine whose `loop` is running on another thread. The engine's side has the handlers of a
    /// connection that a listener has accepted.
    ///
    /// @param tls the certificates for both sides; empty for plaintext
    public static LoopbackClient connect(Sessions sessions, MainEventLoop loop, Optional<TlsPolicy> tls)
            throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            listener.setSoTimeout(TIMEOUT_MILLIS);
            ChannelFuture dialing = new Bootstrap()
                    .group(loop.eventLoop())
                    .channelFactory(loop.kind()::client)
                    .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                    .option(ChannelOption.RECVBUF_ALLOCATOR, loop.readBuffer())
                    .handler(engineSide(sessions, loop, tls))
                    .connect(listener.getLocalSocketAddress());
            if (!dialing.awaitUninterruptibly(TIMEOUT_MILLIS) || !dialing.isSuccess()) {
                throw new IOException("can't connect over the loopback interface", dialing.cause());
            }
            Socket socket = listener.accept();
            if (!socket.getRemoteSocketAddress().equals(dialing.channel().localAddress())) {
                socket.close();
                throw new IOException("another process connected to the loopback port first");
            }
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.setTcpNoDelay(true);
            return new LoopbackClient(tls.isPresent() ? tls.get().secureClient(socket) : socket);
        }
    }

    private static ChannelInitializer<Channel> engineSide(
            Sessions sessions, MainEventLoop loop, Optional<TlsPolicy> tls) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                Listeners.prepare(
                        channel,
                        sessions,
                        tls.orElse(loop.encryption()),
                        tls.map(_ -> TlsDetectionHandler.Plain.REFUSED));
                channel.pipeline()
                        .addLast(new ClientSession(sessions, loop, new SessionHandoff(sessions, Optional.empty())));
            }
        };
    }

    /// Sends the requests as one pipeline. Their replies must fit in the socket's buffers.
    public void send(List<String[]> requests) throws IOException {
        output.clear();
        for (String[] words : requests) {
            output.array(words.length);
            for (String word : words) {
                output.bulk(word);
            }
        }
        socket.getOutputStream().write(output.buffer(), 0, output.length());
    }

    /// Waits for `count` replies and discards them.
    ///
    /// @throws IOException a reply is an error, or the connection failed
    public void awaitReplies(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            if (nextReply() instanceof RespValue.Failure(String error)) {
                throw new IOException(error);
            }
        }
    }

    /// Waits for the next reply, which may be an error.
    public RespValue nextReply() throws IOException {
        RespValue reply = replies.next();
        while (reply == null) {
            int count = socket.getInputStream().read(input);
            if (count < 0) {
                throw new IOException("the engine closed the connection");
            }
            replies.feed(input, 0, count);
            reply = replies.next();
        }
        return reply;
    }

    /// Discards the input that has arrived on a plaintext connection, and returns its size. It does not block.
    public long discardInput() throws IOException {
        return socket.getInputStream().skip(socket.getInputStream().available());
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
