package io.redisreplicaset.datanode.transport.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.epoll.EpollSocketChannelConfig;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.config.SettingsBuilder;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.function.Consumer;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Test;

/// Reads the keepalive options of a configured socket back from the kernel.
final class SocketOptionsTest {
    private static void withKeepalive(long seconds, Consumer<EpollSocketChannelConfig> check) throws IOException {
        assumeTrue(Epoll.isAvailable(), "tcp-keepalive: this system has no epoll");
        Settings settings = new SettingsBuilder().settings();
        settings.set(Directives.TCP_KEEPALIVE_SECONDS, seconds);
        EpollSocketChannel channel = new EpollSocketChannel();
        try {
            SocketOptions.tune(channel, settings);
            check.accept(channel.config());
        } finally {
            channel.fd().close();
        }
    }

    @Test
    void an_idle_peer_is_probed_after_tcp_keepalive_and_dropped_after_twice_that() throws IOException {
        withKeepalive(60, socket -> {
            assertThat(socket.isKeepAlive()).isTrue();
            assertThat(socket.getTcpKeepIdle()).isEqualTo(60);
            assertThat(socket.getTcpKeepIntvl() * socket.getTcpKeepCnt()).isEqualTo(60);
        });
    }

    @Test
    void a_tcp_keepalive_of_zero_disables_probes() throws IOException {
        withKeepalive(0, socket -> assertThat(socket.isKeepAlive()).isFalse());
    }

    @Test
    void tcp_keepalive_is_also_applied_with_the_nio_transport() throws IOException {
        Settings settings = new SettingsBuilder().settings();
        settings.set(Directives.TCP_KEEPALIVE_SECONDS, 60L);
        try (SocketChannel socket = SocketChannel.open()) {
            SocketOptions.tune(new NioSocketChannel(socket), settings);

            assertThat(socket.getOption(ExtendedSocketOptions.TCP_KEEPIDLE)).isEqualTo(60);
        }
    }

    @Test
    void a_relayed_client_notices_a_dead_master_within_seconds() throws IOException {
        try (SocketChannel socket = SocketChannel.open()) {
            SocketOptions.tuneRelay(new NioSocketChannel(socket));

            int probing = socket.getOption(ExtendedSocketOptions.TCP_KEEPINTERVAL)
                    * socket.getOption(ExtendedSocketOptions.TCP_KEEPCOUNT);
            assertThat(socket.socket().getKeepAlive()).isTrue();
            assertThat(socket.getOption(ExtendedSocketOptions.TCP_KEEPIDLE) + probing)
                    .isEqualTo(12);
        }
    }
}
