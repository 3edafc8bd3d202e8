package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests which commands SLOWLOG records, and what each entry contains.
final class SlowLogTest {
    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    @BeforeEach
    void every_command_takes_12_milliseconds() {
        node.clock.nanosPerRead(12_000_000);
    }

    private String latest() {
        return client.send("SLOWLOG GET 1");
    }

    @Test
    void an_entry_records_duration_arguments_and_client() {
        client.send("CLIENT SETNAME me");
        client.send("SLOWLOG RESET");
        client.send("SET key value");

        assertThat(latest())
                .isEqualTo("[[:2, :1700000000, :12000, [\"SET\", \"key\", \"value\"], \"10.0.0.1:40001\", \"me\"]]");
    }

    @Test
    void commands_below_the_threshold_are_not_logged() {
        client.send("CONFIG SET slowlog-log-slower-than 12001");
        client.send("SLOWLOG RESET");
        client.send("PING");
        assertThat(client.send("SLOWLOG LEN")).isEqualTo(":0");

        client.send("CONFIG SET slowlog-log-slower-than 12000");
        client.send("SLOWLOG RESET");
        client.send("PING");
        assertThat(client.send("SLOWLOG LEN")).isEqualTo(":2");
    }

    @Test
    void a_zero_threshold_logs_everything_and_a_negative_one_nothing() {
        node.clock.nanosPerRead(0);
        client.send("CONFIG SET slowlog-log-slower-than 0");
        client.send("PING");
        assertThat(client.send("SLOWLOG LEN")).isEqualTo(":2");

        client.send("CONFIG SET slowlog-log-slower-than -1");
        client.send("SLOWLOG RESET");
        client.send("PING");
        assertThat(client.send("SLOWLOG LEN")).isEqualTo(":0");
    }

    @Test
    void the_maximum_threshold_logs_nothing() {
        client.send("CONFIG SET slowlog-log-slower-than 9223372036854775807");
        client.send("SLOWLOG RESET");
        client.send("PING");

        assertThat(client.send("SLOWLOG LEN")).isEqualTo(":0");
    }

    @Test
    void keeps_only_the_newest_slowlog_max_len_entries() {
        client.send("CONFIG SET slowlog-max-len 3");
        for (int i = 0; i < 10; i++) {
            client.send("ECHO " + i);
        }

        assertThat(client.send("SLOWLOG GET"))
                .contains("\"9\"", "\"8\"", "\"7\"")
                .doesNotContain("\"6\"");
        client.send("CONFIG SET slowlog-max-len 1");
        assertThat(client.send("SLOWLOG LEN")).isEqualTo(":1");
        client.send("CONFIG SET slowlog-max-len 0");
        assertThat(client.send("SLOWLOG LEN")).isEqualTo(":0");
    }

    @Test
    void entry_ids_continue_after_slowlog_reset() {
        client.send("PING");
        client.send("SLOWLOG RESET");
        client.send("PING");

        assertThat(latest()).startsWith("[[:2, ");
    }

    @Test
    void truncates_long_arguments_and_long_argument_lists() {
        client.send("ECHO " + "x".repeat(200));
        assertThat(latest()).contains("\"" + "x".repeat(128) + "... (72 more bytes)\"");

        client.send("ECHO " + "x".repeat(128));
        assertThat(latest()).contains("\"" + "x".repeat(128) + "\"");

        client.send("EXISTS" + " k".repeat(40));
        assertThat(latest()).contains("\"EXISTS\"" + ", \"k\"".repeat(30) + ", \"... (10 more arguments)\"]");

        client.send("EXISTS" + " k".repeat(31));
        assertThat(latest()).contains("\"EXISTS\"" + ", \"k\"".repeat(31) + "]");
    }

    @Test
    void passwords_are_redacted() {
        client.send("AUTH wrong");
        assertThat(latest()).contains("[\"AUTH\", \"(redacted)\"]");
        client.send("HELLO 2 AUTH default wrong");
        assertThat(latest()).contains("[\"HELLO\", \"2\", \"AUTH\", \"(redacted)\", \"(redacted)\"]");
        client.send("CONFIG SET hz 20 requirepass secret masterauth other");
        assertThat(latest())
                .contains("[\"CONFIG\", \"SET\", \"hz\", \"20\", \"requirepass\", \"(redacted)\", \"masterauth\","
                        + " \"(redacted)\"]");
        client.send("CONFIG SET REQUIREPASS secret hz nonsense");
        assertThat(latest()).doesNotContain("secret");
    }

    @Test
    void logs_the_commands_of_a_transaction_but_not_exec() {
        client.sendPipeline("MULTI", "SET a 1", "EXEC");

        assertThat(client.send("SLOWLOG GET 2"))
                .contains("\"SET\"", "\"MULTI\"")
                .doesNotContain("\"EXEC\"");
    }

    @Test
    void rejected_commands_are_not_logged() {
        client.send("SLOWLOG RESET");
        client.send("NOSUCH");
        client.send("GET");

        assertThat(client.send("SLOWLOG LEN")).isEqualTo(":1");
    }

    @Test
    void commandlog_keeps_separate_logs_for_large_requests_and_large_replies() {
        client.send("CONFIG SET commandlog-request-larger-than 100 commandlog-reply-larger-than 100");
        client.sendPipeline("SET a " + "x".repeat(100), "GET a", "PING");

        assertThat(client.send("COMMANDLOG GET 1 large-request")).contains("[\"SET\", \"a\"");
        assertThat(client.send("COMMANDLOG GET -1 large-reply"))
                .contains(":108, [\"GET\", \"a\"]")
                .doesNotContain("PING");
        assertThat(client.send("COMMANDLOG RESET large-reply")).isEqualTo("+OK");
        assertThat(client.send("COMMANDLOG LEN large-reply")).isEqualTo(":0");
        assertThat(client.send("COMMANDLOG LEN large-request")).isEqualTo(":1");
        assertThat(client.send("COMMANDLOG LEN other")).startsWith("-ERR type should be");
    }

    @Test
    void a_command_of_a_script_is_attributed_to_the_caller() {
        client.send("CLIENT SETNAME me");
        client.send("EVAL redis.call('PING') 0");
        node.runIteration();

        assertThat(client.send("SLOWLOG GET")).contains("[\"PING\"], \"10.0.0.1:40001\", \"me\"]");
    }

    @Test
    void user_names_are_redacted() {
        client.sendPipeline("ACL GETUSER alice", "ACL DELUSER alice", "CONFIG SET masteruser alice");

        assertThat(client.send("SLOWLOG GET"))
                .contains("GETUSER", "DELUSER", "masteruser")
                .doesNotContain("alice");
    }
}
