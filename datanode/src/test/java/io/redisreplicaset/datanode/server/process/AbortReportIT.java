package io.redisreplicaset.datanode.server.process;
import io.redisreplicaset.datanode.server.NodeProcess;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AbortReportIT {
    @Test
    void a_node_that_is_aborted_tells_where_its_threads_were(@TempDir Path directory) throws IOException {
        try (NodeProcess node = NodeProcess.serving(NodeProcess.Wish.in(directory))) {
            node.signal("ABRT");

            assertThat(node.exitCode()).isEqualTo(134);
            assertThat(node.log()).contains("thread main-loop", "DataNode.run");
        }
    }
}
