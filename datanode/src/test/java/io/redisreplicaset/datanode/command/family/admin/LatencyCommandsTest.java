package io.redisreplicaset.datanode.command.family.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.LatencyMonitor;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/// Tests LATENCY beyond what the recorded Redis transcripts cover.
final class LatencyCommandsTest {
    private final EngineUnderTest node = new EngineUnderTest();
    private final ClientUnderTest client = node.client();
    private final LatencyMonitor monitor = node.core.diagnostics().latency();

    private void took(String event, long millis) {
        monitor.took(event, millis * 1_000_000, node.clock.unixMillis());
    }

    private long now() {
        return node.clock.unixMillis() / 1000;
    }

    @Test
    void records_the_highest_latency_of_each_second() {
        client.send("CONFIG SET latency-monitor-threshold 10");
        took("command", 9);
        took("command", 20);
        took("command", 30);
        took("command", 25);
        long first = now();
        node.clock.advanceMillis(2_000);
        took("command", 12);
        took("expire-cycle", 40);

        assertThat(client.send("LATENCY HISTORY command")).isEqualTo("[[:" + first + ", :30], [:" + now() + ", :12]]");
        assertThat(client.send("LATENCY LATEST"))
                .isEqualTo("[[\"command\", :" + now() + ", :12, :30], [\"expire-cycle\", :" + now() + ", :40, :40]]");
        assertThat(client.send("LATENCY DOCTOR")).contains("command: 2 spikes", "SLOWLOG", "expire at the same");
        assertThat(client.send("LATENCY RESET COMMAND")).isEqualTo(":1");
        assertThat(client.send("LATENCY RESET")).isEqualTo(":1");
        assertThat(client.send("LATENCY LATEST")).isEqualTo("[]");
    }

    @Test
    void the_latency_monitor_is_off_by_default() {
        took("command", 10_000);

        assertThat(client.send("LATENCY LATEST")).isEqualTo("[]");
        assertThat(client.send("LATENCY DOCTOR")).contains("latency-monitor-threshold");
    }

    @Test
    void keeps_at_most_160_samples_per_event() {
        client.send("CONFIG SET latency-monitor-threshold 1");
        for (int i = 0; i < 200; i++) {
            took("command", 5);
            node.clock.advanceMillis(1_000);
        }

        assertThat(Objects.requireNonNull(monitor.all().get("command")).spikes())
                .hasSize(160);
    }

    @Test
    void latency_graph_draws_samples_with_their_ages() {
        client.send("CONFIG SET latency-monitor-threshold 1");
        for (int millis : new int[] {10, 110, 60, 12}) {
            took("command", millis);
            node.clock.advanceMillis(61_000);
        }

        String lines = String.join(
                "\\n",
                "command - high 110 ms, low 10 ms (all time high 110 ms)",
                "-".repeat(80),
                " #  ",
                " |_ ",
                " || ",
                "_||_",
                "    ",
                "4321",
                "mmmm",
                "");
        assertThat(client.send("LATENCY GRAPH command")).isEqualTo("\"" + lines + "\"");
    }

    @Test
    void latency_histogram_and_info_latencystats_report_per_command_latencies() {
        client.send("GET a");
        client.send("GET a");
        client.send("CLIENT ID");

        assertThat(client.send("LATENCY HISTOGRAM get client none"))
                .isEqualTo("[\"get\", [\"calls\", :2, \"histogram_usec\", [:1, :2]],"
                        + " \"client|id\", [\"calls\", :1, \"histogram_usec\", [:1, :1]]]");
        assertThat(client.send("INFO latencystats"))
                .contains("latency_percentiles_usec_get:p50=0.001,p99=0.001,p99.9=0.001");

        client.send("CONFIG SET latency-tracking no");
        assertThat(client.send("INFO latencystats")).isEqualTo("\"# Latencystats\\r\\n\"");
        client.send("CONFIG RESETSTAT");
        client.send("GET a");
        assertThat(client.send("LATENCY HISTOGRAM get")).isEqualTo("[]");
    }
}
