package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests log lines that administrators and tools search for.
final class LogIT {
    @Test
    void the_watchdog_logs_the_stack_of_a_blocked_main_thread(@TempDir Path directory) throws IOException {
        try (NodeProcess node = NodeProcess.serving(LaunchOptions.in(directory, "--save", ""));
                Wire wire = node.wire()) {
            assertThat(wire.callText("CONFIG", "SET", "watchdog-period", "200")).isEqualTo("OK");

            wire.send("DEBUG", "SLEEP", "600");

            node.awaitLog("MainEventLoop.run");
            assertThat(node.log()).contains("WATCHDOG TIMER EXPIRED");
            node.killAtOnce();
        }
    }

    @Test
    void a_port_already_in_use_is_logged_with_the_same_message_as_in_redis(@TempDir Path directory) throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                NodeProcess node =
                        NodeProcess.started(LaunchOptions.in(directory).atPort(other.getLocalPort()))) {
            assertThat(node.exitCode()).isOne();
            assertThat(node.log()).contains("# Failed listening on port " + other.getLocalPort() + " (TCP), aborting.");
        }
    }
}
