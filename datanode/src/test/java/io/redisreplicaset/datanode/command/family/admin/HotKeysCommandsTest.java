package io.redisreplicaset.datanode.command.family.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import org.junit.jupiter.api.Test;

/// What HOTKEYS counts, and for how long. The transcript `hotkeys.txt` covers its syntax.
final class HotKeysCommandsTest {
    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();

    private String report() {
        return client.send("HOTKEYS GET").replace("\"", "");
    }

    private boolean isCounting() {
        return node.core.diagnostics().traffic().isOn();
    }

    /// Redis 8.8 reports the same fields and bytes for these commands.
    @Test
    void a_command_is_divided_among_its_keys_and_a_script_counts_for_those_it_declares() {
        client.send("SET a 12345");
        client.send("HOTKEYS START METRICS 1 NET");
        client.send("GET a");
        client.send("MGET a b");
        client.send("PING");
        client.send("EVAL", "return redis.call('GET', 'other')", "1", "s");
        node.runIteration();
        assertThat(client.received()).isEqualTo("nil");

        assertThat(report().replaceAll("(-us|-ms), :\\d+", "$1"))
                .isEqualTo("[[tracking-active, :1, sample-ratio, :1, selected-slots, [[:0, :16383]],"
                        + " all-commands-all-slots-us, net-bytes-all-commands-all-slots, :152,"
                        + " collection-start-time-unix-ms, collection-duration-ms, total-net-bytes, :152,"
                        + " by-net-bytes, [s, :73, a, :55, b, :24]]]");
    }

    @Test
    void queued_and_blocked_commands_count_once() {
        client.send("HOTKEYS START METRICS 1 NET");
        client.sendPipeline("MULTI", "SET t 1", "EXEC");
        node.client().send("BLPOP q 0");
        assertThat(report()).endsWith("by-net-bytes, [t, :32]]]");

        client.send("RPUSH q x");
        node.runIteration();
        assertThat(report()).endsWith("by-net-bytes, [q, :80, t, :32]]]");
    }

    @Test
    void a_large_value_counts_in_both_directions() {
        client.send("HOTKEYS START METRICS 1 NET");
        client.send("SET", "k", "v".repeat(3_000_000));
        client.send("GET k");

        assertThat(report()).endsWith("by-net-bytes, [k, :6000069]]]");
    }

    @Test
    void sampling_counts_a_share_of_the_commands_for_their_keys_and_all_for_the_total() {
        client.send("HOTKEYS START METRICS 1 NET SAMPLE 10");
        for (int i = 0; i < 4000; i++) {
            client.send("GET k");
        }

        assertThat(report()).contains("net-bytes-all-commands-all-slots, :100000,");
        assertThat(Long.parseLong(report().replaceAll(".*\\[k, :(\\d+).*", "$1")))
                .isBetween(7000L, 13_000L);
    }

    @Test
    void tracking_stops_by_itself_after_its_duration_and_keeps_the_results() {
        client.send("HOTKEYS START METRICS 2 CPU NET DURATION 2");
        client.send("GET a");
        node.advanceTime(1900);
        assertThat(client.send("INFO hotkeys")).contains("hotkeys-tracking-active:1");
        node.advanceTime(100);
        assertThat(isCounting()).isFalse();
        client.send("GET b");
        node.advanceTime(5000);

        assertThat(report())
                .contains("tracking-active, :0", "collection-duration-ms, :2000,", "total-cpu-time-user-ms")
                .endsWith("by-net-bytes, [a, :25]]]");
    }

    @Test
    void a_transient_session_is_removed_when_its_connection_closes() {
        ClientUnderTest tool = node.client();
        tool.send("HOTKEYS START METRICS 1 NET TRANSIENT");
        assertThat(report()).contains("tracking-active, :1");

        tool.disconnect();
        node.advanceTime(100);

        assertThat(isCounting()).isFalse();
        assertThat(client.send("INFO memory")).contains("mem_traffic_stats:0\\r");
        assertThat(report()).isEqualTo("nil");
    }

    @Test
    void a_transient_session_neither_replaces_nor_removes_another_one() {
        ClientUnderTest tool = node.client();
        tool.send("HOTKEYS START METRICS 1 NET TRANSIENT DURATION 1");
        node.advanceTime(1000);
        assertThat(client.send("HOTKEYS START METRICS 1 NET")).isEqualTo("+OK");
        client.send("GET mine");
        client.send("HOTKEYS STOP");

        assertThat(tool.send("HOTKEYS START METRICS 1 NET TRANSIENT")).endsWith("Use HOTKEYS RESET");
        tool.disconnect();
        node.advanceTime(100);
        assertThat(report()).contains("[mine, :");
    }

    @Test
    void memory_is_reserved_at_the_start_and_does_not_grow() {
        client.send("HOTKEYS START METRICS 2 CPU NET");
        for (int i = 0; i < 3000; i++) {
            client.send("GET", i + "k".repeat(1000));
        }
        assertThat(client.send("INFO memory")).contains("mem_traffic_stats:573440\\r");
        client.send("HOTKEYS STOP");
        client.send("HOTKEYS RESET");

        node.leaveFree(100_000);
        assertThat(client.send("HOTKEYS START METRICS 2 CPU NET"))
                .startsWith("-OOM")
                .contains("hotkey tracking");
        assertThat(isCounting()).isFalse();
    }
}
