package io.redisreplicaset.datanode.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainDatagramPacket;
import io.netty.channel.unix.DomainSocketAddress;
import io.redisreplicaset.datanode.persistence.PeerServer;
import io.redisreplicaset.datanode.server.BuiltNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

/// Runs a node as in a systemd unit with `Type=notify`. The test listens on `NOTIFY_SOCKET` in place of systemd.
@EnabledOnOs(OS.LINUX)
final class SystemdIT {
    private static final long TIMEOUT_SECONDS = 60;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private final BlockingQueue<String> notifications = new LinkedBlockingQueue<>();

    @TempDir
    private Path directory;

    @AfterEach
    void stop_listening() {
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }

    /// @param isAbstract whether the socket is in Linux's abstract namespace instead of the file system
    @ParameterizedTest
    @CsvSource({"systemd, false", "auto, true"})
    void the_node_stays_in_the_foreground_and_notifies_when_it_is_ready_and_when_it_stops(
            String mode, boolean isAbstract) throws IOException, InterruptedException {
        String socket = isAbstract
                ? "@" + UUID.randomUUID()
                : directory.resolve("notify").toString();
        listenAt(socket.replace('@', '\0'));
        int port = PeerServer.freePort();
        Process node = start(socket, "--supervised", mode, "--daemonize", "yes", "--port", Integer.toString(port));
        try {
            assertThat(notifications.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS)).contains("READY=1\n");
            try (Jedis client = new Jedis("127.0.0.1", port, (int) TIMEOUT_SECONDS * 1000)) {
                assertThat(client.set("key", "value")).isEqualTo("OK");
                assertThat(client.info("server"))
                        .contains("process_supervised:systemd", "process_id:" + node.pid() + "\r\n");
            }

            node.destroy();

            assertThat(notifications.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS)).contains("STOPPING=1\n");
        } finally {
            node.destroyForcibly().waitFor();
        }
    }

    private void listenAt(String socket) {
        new Bootstrap()
                .group(loop)
                .channel(EpollDomainDatagramChannel.class)
                .handler(new SimpleChannelInboundHandler<DomainDatagramPacket>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext ctx, DomainDatagramPacket packet) {
                        notifications.add(packet.content().toString(StandardCharsets.UTF_8));
                    }
                })
                .bind(new DomainSocketAddress(socket))
                .syncUninterruptibly();
    }

    private Process start(String socket, String... directives) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseCompactObjectHeaders",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED"));
        command.addAll(BuiltNode.arguments());
        command.addAll(List.of("--bind", "127.0.0.1", "--dir", directory.toString(), "--pidfile", "node.pid"));
        command.addAll(List.of(directives));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("node.log").toFile());
        builder.environment().put("NOTIFY_SOCKET", socket);
        return builder.start();
    }
}
