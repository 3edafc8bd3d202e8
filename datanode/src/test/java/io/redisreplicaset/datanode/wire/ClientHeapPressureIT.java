package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests a node with the heap of a 256 MiB pod against clients that use as much of the heap as its limits allow.
final class ClientHeapPressureIT {
    @TempDir
    Path directory = Path.of("");

    private final List<Wire> wires = new ArrayList<>();

    @AfterEach
    void close() {
        wires.forEach(Wire::close);
    }

    private NodeProcess node(String... directives) throws IOException {
        return NodeProcess.serving(LaunchOptions.in(directory, directives)
                .withJvmOptions("-Xmx51m", "-XX:MaxDirectMemorySize=51m", "-XX:+ExitOnOutOfMemoryError"));
    }

    private Wire connect(NodeProcess node) {
        wires.add(node.wire());
        return wires.getLast();
    }

    private void connect(NodeProcess node, int count, Consumer<Wire> eachDoes) {
        for (int i = 0; i < count; i++) {
            eachDoes.accept(connect(node));
        }
    }

    /// Exhausts the heap budget for pending requests and returns the client that holds it.
    private Wire exhaustRequestBudget(NodeProcess node) {
        Wire holder = connect(node);
        for (int i = 0; holder.callText("WATCH", i + "x".repeat(100_000)).equals("OK"); i++) {
            // Repeat until the budget is exhausted.
        }
        return holder;
    }

    private static String[] withNumbers(String command, int count) {
        return Stream.concat(Stream.of(command), IntStream.range(0, count).mapToObj(Integer::toString))
                .toArray(String[]::new);
    }

    @Test
    void idle_connections_retain_no_memory_from_large_requests() throws IOException {
        String[] exists = withNumbers("EXISTS", 600);
        try (NodeProcess node = node()) {
            connect(node, 3500, client -> assertThat(client.callText(exists)).isEqualTo("0"));
        }
    }

    @Tag("long")
    @Test
    void connections_retain_no_memory_after_unwatch_and_unsubscribe() throws IOException {
        String[] watch = withNumbers("WATCH", 15_000);
        String[] subscribe = withNumbers("SUBSCRIBE", 13_000);
        try (NodeProcess node = node()) {
            connect(node, 250, client -> {
                client.send("CLIENT", "REPLY", "OFF").send(watch).send(subscribe);
                for (client.send("RESET"); !client.readText().equals("RESET"); ) {
                    // Skip the subscription confirmations, which are sent despite CLIENT REPLY OFF.
                }
            });

            exhaustRequestBudget(node);

            assertThat(wires)
                    .hasSize(251)
                    .allSatisfy(client -> assertThat(client.callText("PING")).isEqualTo("PONG"));
            assertThat(node.info("pubsub_channels")).isEqualTo("0");
        }
    }

    /// Adds poorly compressible elements, each about as long as the request size limit allows.
    private static void addLongElements(Wire client) {
        String element = new Random(1)
                .ints(6_000_000, '!', '~')
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        String shorter = element.substring(1_000_000);
        String[][] writes = {
            {"RPUSH", "list", "1", shorter, "a"},
            {"RPUSH", "list", element},
            {"SADD", "set", element, "a"},
            {"ZADD", "sorted", "1.5", element, "2", "a"},
            {"HSET", "hash", "a", element, "b", "1"},
            {"HSET", "expiring", element.substring(3_000_000), element.substring(3_000_001), "b", "1"},
            {"HEXPIRE", "expiring", "10000", "FIELDS", "1", "b"},
            {"XADD", "stream", "1-1", "field", element},
            {"XGROUP", "CREATE", "stream", element.substring(5_000_000), "0"},
            {"XGROUP", "CREATECONSUMER", "stream", element.substring(5_000_000), element.substring(5_000_000)}
        };
        for (String[] write : writes) {
            assertThat(client.callText(write)).doesNotStartWith("-");
        }
    }

    @Test
    void save_of_large_elements_succeeds_while_client_requests_use_half_of_the_heap() throws IOException {
        try (NodeProcess node = node()) {
            Wire client = connect(node);
            addLongElements(client);
            String digest = node.digest();
            Wire holder = exhaustRequestBudget(node);

            assertThat(client.callText("SAVE")).isEqualTo("OK");

            holder.callText("UNWATCH");
            assertThat(client.callText("DEBUG", "RELOAD", "NOSAVE")).isEqualTo("OK");
            assertThat(node.digest()).isEqualTo(digest);
        }
    }

    @Test
    void long_names_of_clients_are_refused_before_they_fill_the_heap() throws IOException {
        String name = "n".repeat(1024);
        try (NodeProcess node = node()) {
            exhaustRequestBudget(node);
            connect(node, 4000, client -> {
                client.callText("CLIENT", "SETNAME", name);
                client.callText("CLIENT", "SETINFO", "LIB-NAME", name);
                client.callText("CLIENT", "SETINFO", "LIB-VER", name);
            });

            Wire last = connect(node);
            assertThat(last.callText("CLIENT", "SETNAME", name)).startsWith("-OOM");
            assertThat(last.callText("CLIENT", "SETNAME", "a-name-as-clients-have-it"))
                    .isEqualTo("OK");
            wires.get(1).close();
            await().until(() -> last.callText("CLIENT", "SETNAME", name).equals("OK"));
        }
    }

    @Test
    void a_client_list_larger_than_the_free_heap_is_sent() throws IOException {
        String name = "n".repeat(1024);
        try (NodeProcess node = node()) {
            connect(node, 4000, client -> {
                client.callText("CLIENT", "SETNAME", name);
                client.callText("CLIENT", "SETINFO", "LIB-NAME", name);
                client.callText("CLIENT", "SETINFO", "LIB-VER", name);
            });
            exhaustRequestBudget(node);

            assertThat(connect(node).callText("CLIENT", "LIST").lines().count()).isGreaterThan(4000);
        }
    }

    @Test
    void maxclients_connections_fit_in_the_heap_even_when_request_buffers_are_at_their_limit() throws IOException {
        try (NodeProcess node = node()) {
            int max = Integer.parseInt(node.info("maxclients"));
            Wire holder = exhaustRequestBudget(node);

            connect(node, max - 10, client -> client.callText("CLIENT", "SETNAME", "n".repeat(64)));

            assertThat(holder.callText("CONFIG", "SET", "maxclients", "10000"))
                    .contains("connections, got 10000. Raise the memory limit");
        }
    }
}
