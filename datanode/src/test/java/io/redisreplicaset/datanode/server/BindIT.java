package io.redisreplicaset.datanode.server;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.epoll.Epoll;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The wildcards of `bind`, on real sockets.
final class BindIT {
    private static final InetAddress IPV4 = InetAddress.ofLiteral("127.0.0.1");
    private static final InetAddress IPV6 = InetAddress.ofLiteral("::1");

    @Test
    void the_ipv6_wildcard_accepts_no_ipv4_client(@TempDir Path directory) throws IOException {
        try (NodeProcess node = boundTo("::*", directory)) {
            new Socket(IPV6, node.port()).close();
            assertThatThrownBy(() -> new Socket(IPV4, node.port()).close()).isInstanceOf(ConnectException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"::* *", "0.0.0.0 ::", "127.0.0.1 ::*"})
    void can_bind_the_ipv6_wildcard_together_with_an_ipv4_address(String bind, @TempDir Path directory)
            throws IOException {
        try (NodeProcess node = boundTo(bind, directory)) {
            new Socket(IPV6, node.port()).close();
            new Socket(IPV4, node.port()).close();
        }
    }

    private static NodeProcess boundTo(String bind, Path directory) throws IOException {
        assumeTrue(Epoll.isAvailable() && NetworkInterface.getByInetAddress(IPV6) != null, "needs Linux with IPv6");
        return NodeProcess.serving(NodeProcess.LaunchOptions.in(directory, "--bind", bind));
    }
}
