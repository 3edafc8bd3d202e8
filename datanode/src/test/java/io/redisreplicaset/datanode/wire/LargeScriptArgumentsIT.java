package io.redisreplicaset.datanode.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.redisreplicaset.datanode.server.NodeProcess;
import io.redisreplicaset.datanode.server.NodeProcess.LaunchOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/// Tests scripts whose arguments are received off the heap, with the memory budget of a 256Mi pod.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class LargeScriptArgumentsIT {
    private static final int MIB = 1 << 20;
    private static final String FIRST = "0123456789".repeat(200_000);
    private static final String SECOND = "abcdefg".repeat(200_000);
    private static final String JOIN = "return redis.call('set', KEYS[1], table.concat(ARGV, '-'))";

    private NodeProcess node;
    private Wire client;

    @BeforeAll
    void start(@TempDir Path directory) throws IOException {
        node = NodeProcess.serving(LaunchOptions.in(directory, "--save", "", "--busy-reply-threshold", "100")
                .withJvmOptions("-Drrs.memoryLimitMib=256"));
        client = node.wire();
    }

    @AfterAll
    void stop() {
        client.close();
        node.close();
    }

    @BeforeEach
    void flush() {
        client.callText("FLUSHALL", "SYNC");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'set', 'k'",
                "'setnx', 'k'",
                "'setex', 'k', 1000",
                "'psetex', 'k', 1000000",
                "'getset', 'k'",
                "'setrange', 'k', 0"
            })
    void a_nearly_full_data_node_stores_and_returns_an_argument_of_22_mb(String command) {
        fill();
        String value = FIRST.repeat(11);
        String script = "redis.call(" + command + ", ARGV[1]) return redis.call('get', 'k')";

        String reply = client.callText("EVAL", script, "0", value);

        assertThat(reply.substring(0, 80)).isEqualTo(value.substring(0, 80));
        assertThat(reply.equals(value)).isTrue();
    }

    @Test
    void large_and_small_arguments_keep_their_order_in_a_transaction_and_outside_one() {
        assertThat(client.callText("EVAL", JOIN, "1", "k", "a", FIRST, "b", SECOND, "c"))
                .isEqualTo("OK");
        client.callText("MULTI");
        client.callText("EVAL", JOIN, "1", "queued", "a", FIRST, "b", SECOND, "c");
        client.callText("EXEC");

        assertStored("k", String.join("-", "a", FIRST, "b", SECOND, "c"));
        assertStored("queued", String.join("-", "a", FIRST, "b", SECOND, "c"));
    }

    @Test
    void a_key_and_the_source_may_be_large_too() {
        assertThat(client.callText("EVAL", "return #KEYS[2] + #ARGV[1]", "2", "k", FIRST, SECOND))
                .isEqualTo("3400000");
        assertThat(client.callText("EVAL", "return #ARGV[1] --" + FIRST, "0", SECOND))
                .isEqualTo("1400000");
    }

    @Test
    void a_nearly_full_data_node_compiles_a_source_with_a_literal_or_a_comment_of_2_mb() {
        fill();
        String length = String.valueOf(FIRST.length());
        String literal = "return #'" + FIRST + "'";
        String library = "#!lua name=literal\nredis.register_function('length', function() " + literal + " end)";

        assertThat(client.callText("EVAL", literal, "0")).isEqualTo(length);
        assertThat(client.callText("EVAL", "return 1 --[[" + FIRST + "]]", "0")).isEqualTo("1");
        assertThat(client.callText("EVAL", "return loadstring(ARGV[1])()", "0", literal))
                .isEqualTo(length);
        assertThat(client.callText("FUNCTION", "LOAD", library)).isEqualTo("literal");
        assertThat(client.callText("FCALL", "length", "0")).isEqualTo(length);
        assertThat(client.callText("FUNCTION", "DELETE", "literal")).isEqualTo("OK");
    }

    @Test
    void a_short_source_whose_dense_code_would_exceed_the_memory_limit_is_refused() {
        fill();

        assertThat(client.callText("EVAL", "if false then " + "f{}".repeat(200_000) + " end", "0"))
                .contains("not enough memory");
        assertThat(client.callText("EVAL", "return 1", "0")).isEqualTo("1");
    }

    @Test
    void an_invalid_key_count_gets_the_usual_error() {
        assertThat(client.callText("EVAL", JOIN, "-1", FIRST)).isEqualTo("-ERR Number of keys can't be negative");
        assertThat(client.callText("EVAL", JOIN, "x", FIRST)).startsWith("-ERR value is not an integer");
        assertThat(client.callText("EVAL", JOIN, FIRST, FIRST)).startsWith("-ERR value is not an integer");
        assertThat(client.callText("EVAL", JOIN, "2", FIRST)).startsWith("-ERR Number of keys can't be greater");
    }

    @Test
    void a_script_that_waits_keeps_its_arguments_and_is_shown_to_monitors() {
        try (Wire paused = node.wire();
                Wire monitor = node.wire()) {
            client.callText("CLIENT", "PAUSE", "60000", "WRITE");
            paused.send("EVAL", JOIN, "1", "k", FIRST, "b", SECOND);
            await().until(() -> node.info("blocked_clients").equals("1"));
            monitor.callText("MONITOR");
            client.callText("CLIENT", "UNPAUSE");

            assertThat(paused.readText()).isEqualTo("OK");
            assertThat(new String(monitor.readBytes(200), StandardCharsets.UTF_8))
                    .contains("\"EVAL\"", "\"1\" \"k\" \"01234567890123");
        }
        assertStored("k", String.join("-", FIRST, "b", SECOND));
    }

    @Test
    void function_stats_shows_the_arguments_of_a_busy_function() {
        client.callText(
                "FUNCTION", "LOAD", "#!lua name=l\nredis.register_function('f', function() while 1 do end end)");
        try (Wire caller = node.wire();
                Jedis other = new Jedis("127.0.0.1", node.port(), 30_000)) {
            other.ping();
            caller.send("FCALL", "f", "0", FIRST, "b");
            await().until(() -> client.callText("PING").startsWith("-BUSY"));

            Object command = other.functionStats().getRunningScript().get("command");
            client.callText("FUNCTION", "KILL");

            assertThat(List.of("FCALL", "f", "0", FIRST, "b").equals(command)).isTrue();
            assertThat(caller.readText()).startsWith("-ERR Script killed by user");
        }
    }

    private void fill() {
        for (int i = 0; i < 11; i++) {
            assertThat(client.callText("SETRANGE", "ballast" + i, String.valueOf(8 * MIB - 1), "x"))
                    .isEqualTo(String.valueOf(8 * MIB));
        }
    }

    private void assertStored(String key, String value) {
        assertThat(client.callText("GET", key).equals(value)).as(key).isTrue();
    }
}
