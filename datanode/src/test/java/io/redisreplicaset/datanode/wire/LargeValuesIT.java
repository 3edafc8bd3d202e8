package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/// Tests that the largest values a 256Mi pod accepts are never copied onto the Java heap.
final class LargeValuesIT {
    private static final String VALUE = randomText(12_000_000);
    private static final String PART = VALUE.substring(1, 3_000_000);

    @TempDir
    Path directory = Path.of("");

    private static String randomText(int length) {
        byte[] bytes = new byte[length / 2];
        new Random(29).nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private NodeProcess node(String name, String ioThreads) throws IOException {
        Path data = Files.createDirectories(directory.resolve(name));
        return NodeProcess.serving(LaunchOptions.in(
                        data,
                        "--save",
                        "",
                        "--repl-diskless-sync-delay",
                        "0",
                        "--appendonly",
                        "yes",
                        "--auto-aof-rewrite-percentage",
                        "0",
                        "--slowlog-log-slower-than",
                        "0",
                        "--io-threads",
                        ioThreads)
                .withJvmOptions("-Xmx51m", "-XX:MaxDirectMemorySize=51m", "-Drrs.memoryLimitMib=256", "-Xlog:gc"));
    }

    /// A single value would force the 16 MiB heap to grow, which the GC log or INFO would show.
    private static void assertHeapStayedSmall(NodeProcess node) {
        assertThat(node.log()).doesNotContainPattern("\\([2-9]\\dM\\)");
        assertThat(Long.parseLong(node.info("used_memory_heap"))).isLessThan(16 << 20);
    }

    private static void awaitAllReleased(NodeProcess node) {
        await().atMost(Duration.ofSeconds(60))
                .until(() -> node.info("mem_detached_values").equals("0"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3"})
    void large_strings_reach_clients_replicas_and_the_aof_without_growing_the_heap(String ioThreads)
            throws IOException {
        String digest;
        try (NodeProcess master = node("master", ioThreads);
                NodeProcess relay = node("relay", ioThreads);
                NodeProcess leaf = node("leaf", ioThreads);
                Wire client = master.wire()) {
            relay.follow(master);
            relay.awaitSyncedWith(master);
            leaf.follow(relay);
            leaf.awaitSyncedWith(master);
            client.callText("SET", "a", VALUE, "EX", "10000");
            try (Jedis binary = new Jedis("127.0.0.1", master.port(), 30_000)) {
                leaf.awaitSyncedWith(master);
                binary.restore("c", 9_000_000, binary.dump("a"));
            }
            for (String[] command : new String[][] {
                {"SET", "a", VALUE, "KEEPTTL", "GET"},
                {"GETSET", "b", VALUE},
                {"MSET", "d", PART, "e", "1", "f", PART},
                {"MULTI"},
                {"SETEX", "g", "10000", PART},
                {"APPEND", "g", PART},
                {"SETRANGE", "d", "7", PART},
                {"DEL", "b"},
                {"EXEC"}
            }) {
                leaf.awaitSyncedWith(master);
                assertThat(client.callText(command).startsWith("-"))
                        .as(command[0])
                        .isFalse();
            }
            leaf.awaitSyncedWith(master);

            assertThat(client.callText("GET", "c").equals(VALUE)).isTrue();
            assertThat(client.callText("GET", "g").equals(PART + PART)).isTrue();
            assertThat(Long.parseLong(client.callText("TTL", "a"))).isPositive();
            for (NodeProcess node : List.of(master, relay, leaf)) {
                awaitAllReleased(node);
                assertHeapStayedSmall(node);
            }
            digest = master.digest();
            assertThat(leaf.digest()).isEqualTo(digest);
            assertThat(master.info("sync_full")).isEqualTo("1");
            client.callText("WAITAOF", "1", "0", "0");
        }
        try (NodeProcess restarted = node("master", ioThreads)) {
            assertHeapStayedSmall(restarted);
            awaitAllReleased(restarted);
            assertThat(restarted.digest()).isEqualTo(digest);
        }
    }

    @Test
    void a_slowly_read_get_reply_is_unaffected_by_later_writes() throws IOException {
        try (NodeProcess node = node("node", "1");
                Wire writer = node.wire();
                Wire reader = node.wire()) {
            writer.callText("SET", "key", VALUE);
            reader.send("GET", "key");
            await().until(() -> writer.callText("CLIENT", "LIST").contains("cmd=get"));

            writer.callText("SETRANGE", "key", "11999990", "changed");
            writer.callText("FLUSHALL");
            writer.callText("SET", "other", "y".repeat(VALUE.length()));

            assertThat(reader.readText().equals(VALUE)).isTrue();
            awaitAllReleased(node);
        }
    }

    @Test
    void concurrent_gets_of_one_large_value_succeed_without_increasing_used_memory() throws IOException {
        try (NodeProcess node = node("node", "1");
                Wire first = node.wire();
                Wire second = node.wire();
                Wire third = node.wire()) {
            List<Wire> readers = List.of(first, second, third);
            first.callText("SET", "key", VALUE);
            readers.forEach(reader -> reader.send("GET", "key"));
            await().until(() -> node.info("keyspace_hits").equals("3"));

            assertThat(Long.parseLong(node.info("used_memory"))).isLessThan(VALUE.length() + 2_000_000L);
            assertThat(readers).allMatch(reader -> reader.readText().equals(VALUE));
        }
    }

    @Test
    void a_request_that_is_too_large_gets_an_error_and_keeps_its_connection() throws IOException {
        try (NodeProcess node = node("node", "1");
                Wire client = node.wire()) {
            assertThat(client.callText("MSET", "a", VALUE, "b", VALUE.repeat(16)))
                    .startsWith("-OOM")
                    .contains("spec.resources.limits.memory");

            assertThat(client.callText("DBSIZE")).isEqualTo("0");
            awaitAllReleased(node);
        }
    }

    @Test
    void a_disconnect_frees_the_queued_and_partial_large_values_of_a_client() throws IOException {
        try (NodeProcess node = node("node", "1")) {
            try (Wire client = node.wire()) {
                client.callText("MULTI");
                client.callText("SET", "queued", PART);
                client.sendText("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$12000000\r\n" + PART);
                await().until(() -> Long.parseLong(node.info("mem_detached_values")) > 14_000_000);
            }
            awaitAllReleased(node);
        }
    }

    @Test
    void a_replica_whose_clients_fill_its_heap_still_applies_the_largest_writes() throws IOException {
        List<Wire> hogs = new ArrayList<>();
        try (NodeProcess master = node("master", "1");
                NodeProcess replica = node("replica", "1");
                Wire client = master.wire()) {
            replica.follow(master);
            replica.awaitSyncedWith(master);
            for (int i = 0; i < 24; i++) {
                hogs.add(replica.wire().sendText("*2\r\n$4\r\nECHO\r\n$1000000\r\n" + "x".repeat(900_000)));
            }
            await().until(() -> Long.parseLong(replica.info("mem_clients_normal")) > 23_000_000);

            assertThat(client.callText("SET", "string", VALUE)).isEqualTo("OK");
            assertThat(client.callText("HSET", "hash", "field", PART + PART)).isEqualTo("1");
            replica.awaitSyncedWith(master);

            hogs.forEach(Wire::close);
            assertThat(replica.digest()).isEqualTo(master.digest());
            assertThat(master.info("sync_full")).isEqualTo("1");
        } finally {
            hogs.forEach(Wire::close);
        }
    }
}
