package io.redisreplicaset.datanode.transport.socket;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.uring.IoUringChannelOption;
import io.netty.channel.uring.IoUringSocketChannel;
import io.netty.util.NetUtil;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import java.net.InetAddress;
import jdk.net.ExtendedSocketOptions;

/// TCP options of an accepted or opened connection.
public final class SocketOptions {
    private static final int KEEPALIVE_PROBES = 3;

    /// The largest TCP_KEEPIDLE that Linux accepts. A larger `tcp-keepalive` is capped, because the error would
    /// close every new connection.
    private static final int MAX_KEEPALIVE_SECONDS = 32_767;

    /// The TCP keepalive idle time of a proxy connection between two data nodes.
    private static final int RELAY_KEEPALIVE_SECONDS = 6;

    private SocketOptions() {}

    /// Applies `bind-source-addr` to an outgoing connection, if it is an IP address.
    public static void bindToSourceAddress(Bootstrap bootstrap, Settings settings) {
        InetAddress source = NetUtil.createInetAddressFromIpAddressString(settings.get(Directives.BIND_SOURCE_ADDRESS));
        if (source != null) {
            bootstrap.localAddress(source, 0);
        }
    }

    public static void tune(Channel channel, Settings settings) {
        tune(channel, (int) Math.min(MAX_KEEPALIVE_SECONDS, settings.getLong(Directives.TCP_KEEPALIVE_SECONDS)));
    }

    /// Sets a short TCP keepalive on a connection that forwards a client to the master. A blocked or subscribed
    /// client sends nothing, and its own keepalive only checks this node. It would otherwise never notice that the
    /// master's machine has died or rebooted.
    public static void tuneRelay(Channel channel) {
        tune(channel, RELAY_KEEPALIVE_SECONDS);
    }

    private static void tune(Channel channel, int keepalive) {
        if (!(channel instanceof SocketChannel)) {
            return;
        }
        channel.config().setOption(ChannelOption.TCP_NODELAY, true);
        if (keepalive > 0) {
            channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
            // A dead peer is detected after twice the keepalive time: the idle time, then three unanswered probes.
            Keepalive names = Keepalive.of(channel);
            channel.config().setOption(names.idle, keepalive);
            channel.config().setOption(names.interval, Math.max(1, keepalive / KEEPALIVE_PROBES));
            channel.config().setOption(names.probes, KEEPALIVE_PROBES);
        }
    }

    /// The TCP keepalive options. Each Netty transport has its own constants and ignores those of the others.
    private record Keepalive(
            ChannelOption<Integer> idle, ChannelOption<Integer> interval, ChannelOption<Integer> probes) {
        static Keepalive of(Channel channel) {
            if (channel instanceof EpollSocketChannel) {
                return new Keepalive(
                        EpollChannelOption.TCP_KEEPIDLE,
                        EpollChannelOption.TCP_KEEPINTVL,
                        EpollChannelOption.TCP_KEEPCNT);
            }
            if (channel instanceof IoUringSocketChannel) {
                return new Keepalive(
                        IoUringChannelOption.TCP_KEEPIDLE,
                        IoUringChannelOption.TCP_KEEPINTVL,
                        IoUringChannelOption.TCP_KEEPCNT);
            }
            return new Keepalive(
                    NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE),
                    NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL),
                    NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT));
        }
    }
}
