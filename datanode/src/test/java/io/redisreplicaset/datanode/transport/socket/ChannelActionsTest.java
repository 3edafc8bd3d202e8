package io.redisreplicaset.datanode.transport.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.redisreplicaset.datanode.text.Ascii;
import io.redisreplicaset.datanode.transport.TransportKind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ChannelActionsTest {
    private static final int TIMEOUT_MILLIS = 10_000;

    @Test
    void a_close_with_unread_input_reaches_the_peer_as_end_of_stream() throws IOException, InterruptedException {
        TransportKind kind = TransportKind.choose("auto");
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, kind.handlers());
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Channel channel = kind.client();
            channel.config().setAutoRead(false);
            ChannelHandlerContext ctx = channel.pipeline()
                    .addLast(new ChannelInboundHandlerAdapter())
                    .lastContext();
            var _ = loop.register(channel).sync();
            var _ = channel.connect(listener.getLocalSocketAddress()).sync();
            try (Socket peer = listener.accept()) {
                peer.setSoTimeout(TIMEOUT_MILLIS);
                peer.getOutputStream().write(Ascii.bytes("PING\r\n"));

                ChannelActions.write(ctx, Unpooled.wrappedBuffer(Ascii.bytes("+OK\r\n")));
                ChannelActions.closeAfterWrites(ctx);

                assertThat(channel.closeFuture().await(TIMEOUT_MILLIS)).isTrue();
                assertThat(peer.getInputStream().readAllBytes()).isEqualTo(Ascii.bytes("+OK\r\n"));
            }
        } finally {
            var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
        }
    }
}
