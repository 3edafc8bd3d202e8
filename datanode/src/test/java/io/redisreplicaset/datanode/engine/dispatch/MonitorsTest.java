package io.redisreplicaset.datanode.engine.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/// Tests that the output of MONITOR matches Redis's format.
final class MonitorsTest {
    private static final String TIME = "+1700000000.000000 ";

    private final EngineUnderTest node = new EngineUnderTest("requirepass secret");
    private final ClientUnderTest client = node.client();
    private final ClientUnderTest monitor = node.client();

    MonitorsTest() {
        client.send("AUTH secret");
        monitor.send("AUTH secret");
        assertThat(monitor.send("MONITOR")).isEqualTo("+OK");
    }

    private String shown(String line) {
        client.send(line);
        return monitor.received();
    }

    @Test
    void a_command_is_shown_with_its_time_database_client_and_arguments() {
        assertThat(shown("SET key value")).isEqualTo(TIME + "[0 10.0.0.1:40001] \"SET\" \"key\" \"value\"");
        node.clock.advanceMillis(1007);
        assertThat(shown("get key")).isEqualTo("+1700000001.007000 [0 10.0.0.1:40001] \"get\" \"key\"");
    }

    @Test
    void a_client_in_monitor_mode_cannot_access_keys() {
        assertThat(monitor.send("SET key value")).isEqualTo("-ERR Replica can't interact with the keyspace");
        assertThat(monitor.send("GET key")).isEqualTo("-ERR Replica can't interact with the keyspace");
    }

    @Test
    void monitor_is_rejected_in_a_transaction() {
        client.sendPipeline("MULTI", "MONITOR");

        assertThat(client.send("EXEC")).contains("-ERR MONITOR isn't allowed for DENY BLOCKING client");
        assertThat(client.send("SET key value")).isEqualTo("+OK");
    }

    @Test
    void non_printable_bytes_are_escaped() {
        client.send(new byte[][] {
            "SET".getBytes(StandardCharsets.US_ASCII),
            "a\"\\\n\r\t\u0007\b\0\u00FF~".getBytes(StandardCharsets.ISO_8859_1)
        });
        client.send(new byte[][] {
            "SET".getBytes(StandardCharsets.US_ASCII),
            "a\"\\\n\r\t\u0007\b\0\u00FF~".getBytes(StandardCharsets.ISO_8859_1),
            new byte[0]
        });

        // The first SET was rejected, so MONITOR does not show it.
        assertThat(monitor.received())
                .isEqualTo(TIME + "[0 10.0.0.1:40001] \"SET\" \"a\\\"\\\\\\n\\r\\t\\a\\b\\x00\\xff~\" \"\"");
    }

    @Test
    void only_credentials_are_redacted() {
        assertThat(shown("AUTH secret")).isEqualTo(TIME + "[0 10.0.0.1:40001] \"AUTH\" \"(redacted)\"");
        assertThat(shown("AUTH default wrong"))
                .isEqualTo(TIME + "[0 10.0.0.1:40001] \"AUTH\" \"(redacted)\" \"(redacted)\"");
        assertThat(shown("HELLO 2 AUTH default secret SETNAME me"))
                .isEqualTo(
                        TIME
                                + "[0 10.0.0.1:40001] \"HELLO\" \"2\" \"AUTH\" \"(redacted)\" \"(redacted)\" \"SETNAME\" \"me\"");
        assertThat(shown("HELLO 2")).isEqualTo(TIME + "[0 10.0.0.1:40001] \"HELLO\" \"2\"");
    }

    @Test
    void admin_commands_are_not_shown() {
        assertThat(shown("CONFIG SET requirepass other")).isEmpty();
        assertThat(shown("CLIENT LIST")).isEmpty();
        assertThat(shown("CLIENT SETNAME me")).isNotEmpty();
    }

    @Test
    void failed_commands_are_shown_but_rejected_commands_are_not() {
        client.send("SET s abc");
        monitor.received();

        assertThat(shown("NOSUCH")).isEmpty();
        assertThat(shown("GET")).isEmpty();
        assertThat(shown("INCR s")).isEqualTo(TIME + "[0 10.0.0.1:40001] \"INCR\" \"s\"");
    }

    @Test
    void a_transaction_is_shown_when_it_runs_and_ends_with_exec() {
        assertThat(shown("MULTI")).endsWith("\"MULTI\"");
        assertThat(shown("SET a 1")).isEmpty();
        assertThat(shown("INCR a")).isEmpty();
        assertThat(shown("EXEC"))
                .isEqualTo(TIME + "[0 10.0.0.1:40001] \"SET\" \"a\" \"1\"\n" + TIME
                        + "[0 10.0.0.1:40001] \"INCR\" \"a\"\n" + TIME + "[0 10.0.0.1:40001] \"EXEC\"");
    }

    @Test
    void select_is_shown_with_the_new_database() {
        assertThat(shown("SELECT 3")).isEqualTo(TIME + "[3 10.0.0.1:40001] \"SELECT\" \"3\"");
    }

    @Test
    void a_monitor_sees_its_own_command_after_the_reply() {
        assertThat(monitor.send("PING")).isEqualTo("+PONG\n" + TIME + "[0 10.0.0.1:40002] \"PING\"");
    }

    @Test
    void reset_ends_monitor_mode() {
        monitor.send("RESET");
        monitor.received();

        assertThat(shown("PING")).isEmpty();
    }

    @Test
    void nothing_is_sent_after_the_last_monitor_disconnects() {
        monitor.disconnect();

        assertThat(shown("PING")).isEmpty();
        assertThat(client.send("PING")).isEqualTo("+PONG");
    }

    @Test
    void a_large_value_is_truncated_with_the_omitted_byte_count() {
        String line = shown("ECHO " + "x".repeat(3 << 20));

        assertThat(line).hasSizeLessThan((1 << 20) + 1000).endsWith("x... (2097157 more bytes)\"");
    }

    @Test
    void a_long_argument_list_is_truncated_with_the_omitted_count() {
        String line = shown("DEL" + (" " + "x".repeat(1 << 10)).repeat(2 << 10));

        assertThat(line).hasSizeLessThan((1 << 20) + 10_000).endsWith(" more arguments)\"");
    }
}
