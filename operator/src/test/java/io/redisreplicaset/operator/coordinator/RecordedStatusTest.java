package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.coordinator.NodeStatusReader.Reading;
import io.redisreplicaset.operator.node.TestNodeClient;
import io.redisreplicaset.operator.topology.model.DiskSpace;
import io.redisreplicaset.operator.topology.model.HistoryPosition;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.ReplicationReport;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that the current operator can parse the data node status of every release. The data node's `MemberStatusTest`
/// keeps the recording of the upcoming release equal to the real reply.
final class RecordedStatusTest {
    @ParameterizedTest
    @ValueSource(strings = {"0.1", "0.2", "0.3", "0.4", "0.5"})
    void the_status_of_every_release_is_understood(String release) throws IOException {
        Reading reading = NodeStatusReader.read(TestNodeClient.reply(recorded(release)), "2f6c0f3e", "cache-1");

        assertThat(reading).isInstanceOfSatisfying(Reading.Parsed.class, understood -> {
            NodeStatus status = understood.status();
            assertThat(status.role()).isEqualTo(NodeRole.REPLICA);
            assertThat(status.position()).isEqualTo(new HistoryPosition(2, 1234567890123L));
            assertThat(status.intact()).isTrue();
            assertThat(status.link().synced()).isTrue();
            assertThat(status.peers()).hasSize(1);
            assertThat(status.timing()).isEqualTo(new NodeStatus.Timing(3, 12, -1));
        });
    }

    /// Returns the recorded RESP reply, with its CRLF line endings restored.
    static byte[] recorded(String release) throws IOException {
        String name = "/resp/status-" + release + ".txt";
        try (InputStream in = Objects.requireNonNull(RecordedStatusTest.class.getResourceAsStream(name), name)) {
            String lines = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return lines.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8);
        }
    }

    @Test
    void parses_the_memory_usage() throws IOException {
        var budget = new NodeStatus.MemoryBudget(10 << 20, 256 << 20, "", false);

        assertThat(NodeStatusReader.read(TestNodeClient.reply(recorded("0.3")), "2f6c0f3e", "cache-1"))
                .isInstanceOfSatisfying(
                        Reading.Parsed.class,
                        read -> assertThat(read.status().memory())
                                .isEqualTo(new NodeStatus.Memory(1000, 10 << 20, Optional.of(budget))));
    }

    @Test
    void the_memory_budget_is_empty_in_the_status_of_an_earlier_release() throws IOException {
        assertThat(NodeStatusReader.read(TestNodeClient.reply(recorded("0.2")), "2f6c0f3e", "cache-1"))
                .isInstanceOfSatisfying(
                        Reading.Parsed.class,
                        read -> assertThat(read.status().memory().budget()).isEmpty());
    }

    @Test
    void parses_the_eviction_policy() throws IOException {
        assertThat(NodeStatusReader.reread(TestNodeClient.reply(recorded("0.4")))
                        .memory()
                        .policy())
                .isEqualTo("noeviction");
    }

    @Test
    void parses_the_disk_space() throws IOException {
        assertThat(NodeStatusReader.read(TestNodeClient.reply(recorded("0.2")), "2f6c0f3e", "cache-1"))
                .isInstanceOfSatisfying(
                        Reading.Parsed.class,
                        read -> assertThat(read.status().disk().space()).isEqualTo(new DiskSpace(1000, 85)));
    }

    @Test
    void parses_the_full_sync_and_backlog_fields() throws IOException {
        assertThat(replication("0.4").fullSyncs())
                .containsExactly(
                        new ReplicationReport.FullSync("disk-2", "BacklogExceeded", 1, Instant.ofEpochSecond(5)));
        assertThat(replication("0.4").backlog()).contains(new ReplicationReport.Backlog(90, "I/O error", "cache-2", 0));
        assertThat(replication("0.3")).isEqualTo(ReplicationReport.NONE);
    }

    @Test
    void data_nodes_hold_extended_types_from_release_0_5() throws IOException {
        assertThat(replication("0.5").types().supported()).containsExactly("bloom", "json");
        assertThat(replication("0.4").types().supported()).isEmpty();
    }

    private static ReplicationReport replication(String release) throws IOException {
        return NodeStatusReader.reread(TestNodeClient.reply(recorded(release))).replication();
    }
}
