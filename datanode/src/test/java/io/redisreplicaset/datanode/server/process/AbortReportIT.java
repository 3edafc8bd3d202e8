package io.redisreplicaset.datanode.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.server.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AbortReportIT {
    @Test
    void sigabrt_logs_a_thread_dump(@TempDir Path directory) throws IOException {
        try (NodeProcess node = NodeProcess.serving(NodeProcess.LaunchOptions.in(directory))) {
            node.signal("ABRT");

            assertThat(node.exitCode()).isEqualTo(134);
            assertThat(node.log()).contains("thread main-loop", "DataNode.run");
        }
    }
}
