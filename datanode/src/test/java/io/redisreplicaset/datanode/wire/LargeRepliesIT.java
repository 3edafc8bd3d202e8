package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.server.NodeProcess;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Clients request far more data than fits in the heap and buffers of a master in the smallest pod.
final class LargeRepliesIT {
    private static final String VALUE = "x".repeat(1 << 20);

    @TempDir
    Path directory = Path.of("");

    private MemberSet smallSet(String durability) throws IOException {
        MemberSet set = MemberSet.start(
                directory,
                2,
                List.of("-Drrs.memoryLimitMib=200", "-XX:MaxDirectMemorySize=32m", "-XX:+ExitOnOutOfMemoryError"),
                "--replicaset-durability",
                durability,
                "--replicaset-quorum-timeout",
                "30000",
                "--replicaset-isolation",
                "keep-writing");
        set.elect(1, 0);
        set.awaitSynced(0);
        try (Wire writer = set.node(0).client()) {
            assertThat(writer.callText("SET", "large", VALUE)).isEqualTo("OK");
        }
        return set;
    }

    @ParameterizedTest
    @ValueSource(strings = {"async", "quorum"})
    void a_pipeline_of_large_reads_gets_every_reply(String durability) throws IOException {
        try (MemberSet set = smallSet(durability);
                Wire client = set.node(0).client()) {
            client.sendText("INCR n\r\nGET large\r\n".repeat(100));

            for (int i = 1; i <= 100; i++) {
                assertThat(client.readText()).endsWith(Integer.toString(i));
                assertThat(client.readText().length()).isEqualTo(VALUE.length());
            }
        }
    }

    @Test
    void a_throttled_pipeline_is_not_closed_by_the_query_buffer_limit() throws IOException {
        try (MemberSet set = smallSet("async");
                Wire client = set.node(0).client()) {
            assertThat(client.callText("CONFIG", "SET", "client-query-buffer-limit", "1mb"))
                    .isEqualTo("OK");

            client.sendText("GET large\r\n".repeat(9) + ("TYPE " + "k".repeat(4000) + "\r\n").repeat(3000));

            for (int i = 0; i < 9; i++) {
                assertThat(client.readText().length()).isEqualTo(VALUE.length());
            }
            for (int i = 0; i < 3000; i++) {
                assertThat(client.readText()).isEqualTo("none");
            }
        }
    }

    @Test
    void clients_that_do_not_read_are_slowed_and_keep_their_connections() throws IOException {
        List<Wire> nonReaders = new ArrayList<>();
        try (MemberSet set = smallSet("quorum");
                Wire writer = set.node(0).client()) {
            // The largest value that is copied into buffers. A longer one is sent from the store.
            assertThat(writer.callText("SET", "large", VALUE.substring(1))).isEqualTo("OK");
            for (int i = 0; i < 60; i++) {
                nonReaders.add(set.node(0).client());
                assertThat(nonReaders.getLast().callText("PING")).isEqualTo("PONG");
            }

            nonReaders.forEach(client -> client.sendText("GET large\r\n".repeat(12)));

            NodeProcess master = set.node(0).process();
            Awaitility.await().until(() -> master.info("blocked_clients").equals("60"));
            assertThat(writer.callText("SET", "other", VALUE)).isEqualTo("OK");
            assertThat(master.log()).doesNotContain("Closing client");
            assertThat(nonReaders).allMatch(client -> client.readText().length() == VALUE.length() - 1);
        } finally {
            nonReaders.forEach(Wire::close);
        }
    }

    @Test
    void quit_in_a_pipeline_waits_for_the_replies_before_it() throws IOException {
        try (MemberSet set = smallSet("quorum");
                Wire client = set.node(0).client()) {
            client.sendText("SET key value\r\nQUIT\r\n");

            assertThat(client.readText()).isEqualTo("OK");
            assertThat(client.readText()).isEqualTo("OK");
            assertThat(client.isClosedWithin(Server.TIMEOUT)).isTrue();
        }
    }

    @Test
    void a_half_closed_client_gets_the_replies_that_wait_for_the_quorum() throws IOException {
        Socket socket = new Socket();
        try (MemberSet set = smallSet("quorum");
                Wire client = new Wire(socket, set.node(0).process().port())) {
            client.sendText("INCR n\r\nGET large\r\n".repeat(20));
            socket.shutdownOutput();

            for (int i = 1; i <= 20; i++) {
                assertThat(client.readText()).isEqualTo(Integer.toString(i));
                assertThat(client.readText().length()).isEqualTo(VALUE.length());
            }
            assertThat(client.isClosedWithin(Server.TIMEOUT)).isTrue();
        }
    }
}
