package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A master and a replica whose heap a user has capped with `-Xmx` must both survive the largest accepted writes.
final class SmallPodIT {
    @TempDir
    Path directory = Path.of("");

    private NodeProcess node(String name) throws IOException {
        return NodeProcess.serving(LaunchOptions.in(
                        Files.createDirectory(directory.resolve(name)),
                        "--save",
                        "",
                        "--repl-diskless-sync-delay",
                        "0",
                        "--slowlog-log-slower-than",
                        "0")
                .withJvmOptions("-Xmx51m", "-XX:MaxDirectMemorySize=51m", "-XX:+ExitOnOutOfMemoryError"));
    }

    private void assertReplicated(Consumer<Wire> writes) throws IOException {
        try (NodeProcess master = node("master");
                NodeProcess replica = node("replica");
                Wire client = new Wire(master.port())) {
            replica.follow(master);
            replica.awaitSyncedWith(master);

            writes.accept(client);

            replica.awaitSyncedWith(master);
            assertThat(replica.digest()).isEqualTo(master.digest());
            assertThat(master.info("sync_full")).isEqualTo("1");
        }
    }

    @Test
    void a_value_just_below_the_size_limit_is_replicated() throws IOException {
        String value = "x".repeat(12_000_000);
        assertReplicated(client -> {
            for (int i = 0; i < 2; i++) {
                assertThat(client.callText("SET", "expiring", value, "EX", "10000"))
                        .isEqualTo("OK");
                assertThat(client.callText("WAIT", "1", "0")).isEqualTo("1");
            }
        });
    }

    @Test
    void a_script_whose_writes_exceed_the_heap_is_replicated() throws IOException {
        String script = "local v = string.rep('x', 100000) for i = 1, 1000 do redis.call('SET', i, v) end return 1";
        assertReplicated(
                client -> assertThat(client.callText("EVAL", script, "0")).isEqualTo("1"));
    }

    @Test
    void a_transaction_that_exceeds_the_heap_is_replicated() throws IOException {
        String value = "x".repeat(100_000);
        assertReplicated(client -> {
            client.callText("MULTI");
            for (int i = 0; i < 600; i++) {
                client.callText("SET", "key" + i, value);
            }
            assertThat(client.callText("EXEC")).doesNotContain("OOM");
            assertThat(client.callText("DBSIZE")).isEqualTo("600");
        });
    }

    @Test
    void lpos_and_lrem_on_millions_of_matches_do_not_exhaust_the_heap() throws IOException {
        String[] push = ("RPUSH list" + " 1".repeat(100_000)).split(" ", -1);
        try (NodeProcess node = node("node");
                Wire client = new Wire(node.port())) {
            for (int i = 0; i < 40; i++) {
                client.callText(push);
            }

            assertThat(client.callText("LPOS", "list", "1", "COUNT", "0", "MAXLEN", "1000000")
                            .endsWith(" 999999]"))
                    .isTrue();
            assertThat(client.callText("LREM", "list", "0", "1")).isEqualTo("4000000");
        }
    }

    @Test
    void a_script_that_exhausts_the_heap_does_not_affect_the_next_one() throws IOException {
        String greedy = "local t for i = 1, 1e9 do t = {t} end";
        try (NodeProcess node = node("node");
                Wire client = new Wire(node.port())) {
            assertThat(client.callText("EVAL", greedy, "0")).contains("not enough memory");

            assertThat(client.callText("EVAL", "return #string.rep('x', 1000)", "0"))
                    .isEqualTo("1000");
        }
    }

    @Test
    void a_function_that_fills_the_heap_does_not_fail_the_next_function() throws IOException {
        String library = """
                #!lua name=library
                redis.register_function('greedy', function() local t for i = 1, 1e9 do t = {t} end end)
                redis.register_function('modest', function() return #string.rep('x', 1000000) end)
                """;
        try (NodeProcess node = node("node");
                Wire client = new Wire(node.port())) {
            assertThat(client.callText("FUNCTION", "LOAD", library)).isEqualTo("library");
            assertThat(client.callText("FCALL", "greedy", "0")).contains("not enough memory");

            assertThat(client.callText("FCALL", "modest", "0")).isEqualTo("1000000");
        }
    }

    @Test
    void long_inline_commands_from_unauthenticated_clients_do_not_exhaust_the_heap() throws IOException {
        List<Wire> unauthenticated = new ArrayList<>();
        try (NodeProcess node = node("node");
                Wire client = new Wire(node.port())) {
            client.callText("CONFIG", "SET", "requirepass", "secret");
            for (int i = 0; i < 400; i++) {
                unauthenticated.add(new Wire(node.port()).sendText("DEL" + " a".repeat(16_384) + "\r\n"));
                assertThat(unauthenticated.getLast().readText()).contains("NOAUTH");
            }
            assertThat(client.callText("AUTH", "secret")).isEqualTo("OK");
        } finally {
            unauthenticated.forEach(Wire::close);
        }
    }

    @Test
    void oversized_xadd_elements_are_rejected_before_they_exhaust_the_heap() throws IOException {
        String element = "x".repeat(6_000_000);

        assertReplicated(client -> {
            assertThat(client.callText("XADD", "stream", "1-1", "field", element.repeat(8)))
                    .startsWith("-OOM there is no memory for a request");
            assertThat(client.callText("XADD", "stream", "1-1", "field", element))
                    .isEqualTo("1-1");
        });
    }

    @ParameterizedTest
    @CsvSource({
        "SUBSCRIBE,-OOM 'subscribe' is limited to",
        "ACL SETUSER user,-ERR an option",
        "INCRBYFLOAT key,-ERR value is not"
    })
    void a_12_mb_argument_is_rejected_where_the_command_does_not_expect_a_value(String command, String refusal)
            throws IOException {
        try (NodeProcess node = node("node");
                Wire client = node.wire()) {
            assertThat(client.callText((command + " " + "X".repeat(12_000_000)).split(" ", -1)))
                    .startsWith(refusal);
        }
    }

    @Test
    void scanning_and_evicting_many_long_keys_does_not_exhaust_the_heap() throws IOException {
        try (NodeProcess node = node("node");
                Wire client = node.wire()) {
            client.callText("CONFIG", "SET", "appendonly", "yes", "maxmemory-policy", "allkeys-lru");
            await().until(() -> node.info("aof_rewrite_in_progress").equals("0"));
            for (int i = 0; i < 150; i++) {
                assertThat(client.callText("SET", i + "x".repeat(400_000), "1")).isEqualTo("OK");
            }
            assertThat(client.callText("SCAN", "0", "COUNT", "1000").length()).isGreaterThan(4_000_000);

            client.callText("CONFIG", "SET", "maxmemory-eviction-tenacity", "100", "maxmemory", "1");

            await().until(() -> client.callText("DBSIZE").equals("0"));
        }
    }

    @Test
    void only_commands_that_need_much_heap_are_refused_while_another_client_holds_half_of_the_heap()
            throws IOException {
        String filling = "for i = 1, 11000 do redis.call('SADD', 'set', i .. string.rep('x', 1000)) end";
        try (NodeProcess node = node("node");
                Wire client = node.wire();
                Wire holder = node.wire()) {
            client.callText("EVAL", filling, "0");
            client.callText("SETRANGE", "string", "12000000", "x");
            for (int i = 0; holder.callText("WATCH", i + "x".repeat(100_000)).equals("OK"); i++) {
                // Repeat until the request budget is exhausted.
            }

            assertThat(client.callText("SMEMBERS", "set").length()).isGreaterThan(11_000_000);
            assertThat(client.callText("DUMP", "string").length()).isPositive();
            client.callText("EVAL", filling.replace("'x'", "'y'"), "0");
            assertThat(client.callText("SORT", "set", "ALPHA", "LIMIT", "0", "1"))
                    .startsWith("-OOM");
            assertThat(client.callText("SPOP", "set", "21000")).startsWith("-OOM");

            holder.callText("UNWATCH");
            await().until(() ->
                    client.callText("SORT", "set", "ALPHA", "LIMIT", "0", "1").startsWith("[10000x"));
        }
    }

    @Test
    void acl_setuser_is_rejected_before_acl_rules_exhaust_the_heap() throws IOException {
        String refusal = "-ERR ACL users and rules are limited to";
        try (NodeProcess node = node("node");
                Wire client = node.wire()) {
            assertThat(client.callText(("ACL SETUSER many" + " ()".repeat(300_000)).split(" ", -1)))
                    .startsWith(refusal);
            String reply = "";
            for (int i = 0; i < 500; i++) {
                reply = client.callText("ACL", "SETUSER", "user" + i, "~" + "x".repeat(60_000));
            }
            assertThat(reply).startsWith(refusal);
            assertThat(client.callText("ACL", "LIST")).contains("user user0 ");
        }
    }

    @Test
    void a_client_that_sends_millions_of_empty_arguments_is_closed() throws IOException {
        try (NodeProcess node = node("node");
                Wire client = node.wire()) {
            try {
                client.sendText("*1900002\r\n$5\r\nRPUSH\r\n" + "$0\r\n\r\n".repeat(1_900_001));
            } catch (UncheckedIOException closed) {
                // The node may close the connection before the whole request is sent.
            }

            node.awaitLog("Closing client");
            assertThat(node.info("role")).isEqualTo("master");
        }
    }

    @Test
    void unauthenticated_clients_cannot_exhaust_the_request_budget() throws IOException {
        List<Wire> unauthenticated = new ArrayList<>();
        try (NodeProcess node = node("node");
                Wire client = new Wire(node.port())) {
            client.callText("CONFIG", "SET", "requirepass", "secret");
            for (int i = 0; i < 400; i++) {
                // Each connection reserves buffer space for the argument length that it announces.
                unauthenticated.add(new Wire(node.port()).sendText("*1\r\n$16384\r\n"));
            }

            try (Wire last = new Wire(node.port())) {
                assertThat(last.callText("AUTH", "secret")).isEqualTo("OK");
                await().until(() -> last.callText("CLIENT", "LIST").lines().count() < 300);
                assertThat(last.callText("SET", "key", "x".repeat(1_000_000))).isEqualTo("OK");
            }
        } finally {
            unauthenticated.forEach(Wire::close);
        }
    }
}
