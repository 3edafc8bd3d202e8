package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests `daemonize yes`.
final class DaemonIT {
    @Test
    void daemonize_returns_once_the_node_listens_or_reports_the_startup_error(@TempDir Path directory)
            throws IOException {
        Path pidFile = directory.resolve("node.pid");
        LaunchOptions options =
                LaunchOptions.in(directory, "--daemonize", "yes", "--pidfile", pidFile.toString(), "--save", "");
        try (NodeProcess first = NodeProcess.started(options)) {
            assertThat(first.exitCode()).isZero();
            long pid = Long.parseLong(Files.readString(pidFile).strip());
            try (NodeProcess second = NodeProcess.started(options.atPort(first.port()))) {
                assertThat(first.info("process_id")).isEqualTo(Long.toString(pid));
                assertThat(second.exitCode()).isOne();
                assertThat(second.log()).contains("Address already in use");
            } finally {
                ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
            }
        }
    }
}
