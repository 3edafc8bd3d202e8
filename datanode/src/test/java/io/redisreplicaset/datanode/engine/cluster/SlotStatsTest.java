package io.redisreplicaset.datanode.engine.cluster;

import static io.redisreplicaset.datanode.engine.cluster.ShardUnderTest.LOWER_HALF;
import static io.redisreplicaset.datanode.engine.cluster.ShardUnderTest.WITHOUT_B;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SlotStatsTest {
    private static final String STATS_OF_B = "CLUSTER SLOT-STATS SLOTSRANGE 3300 3300";

    private final ShardUnderTest shard = ShardUnderTest.serving();
    private final ClientUnderTest client = shard.node.client();

    @Test
    void replies_match_those_recorded_from_redis() throws IOException {
        List<String> lines = Files.readAllLines(Path.of("src/test/resources/command/slot-stats.txt"));
        for (int i = 1; i < lines.size(); i += 2) {
            assertThat(shard.ask(lines.get(i).substring(2))).as(lines.get(i)).isEqualTo(lines.get(i + 1));
        }
    }

    @Test
    void a_hotkeys_session_counts_slots_until_it_stops_and_reports_them_until_it_is_removed() {
        client.send("HOTKEYS START METRICS 2 CPU NET TRANSIENT");
        shard.ask("GET b");
        client.send("HOTKEYS STOP");
        shard.ask("GET b");
        assertThat(shard.ask(STATS_OF_B))
                .contains("\"cpu-usec\"", "\"network-bytes-in\", :20, \"network-bytes-out\", :5");

        client.disconnect();
        assertThat(shard.ask(STATS_OF_B)).isEqualTo("[[:3300, [\"key-count\", :0]]]");
        assertThat(shard.ask("INFO memory")).contains("mem_traffic_stats:0\\r");
    }

    @Test
    void hotkeys_tracks_only_the_selected_slots_and_no_shard_channels() {
        client.send("HOTKEYS START METRICS 1 NET SLOTS 3 3300 2 1");
        client.send("GET b");
        client.send("GET c");
        client.send("SPUBLISH {b}channel x");

        assertThat(client.send("HOTKEYS GET").replace("\"", ""))
                .contains(
                        "selected-slots, [[:1, :2], [:3300]]",
                        "net-bytes-all-commands-selected-slots, :25, net-bytes-all-commands-all-slots, :50")
                .endsWith("by-net-bytes, [b, :25]]]");
    }

    @Test
    void a_slot_that_leaves_and_returns_starts_from_zero() {
        client.send("CONFIG SET cluster-slot-stats-enabled yes");
        client.send("GET b");
        shard.serve(WITHOUT_B);
        shard.node.advanceTime(100);
        assertThat(shard.ask(STATS_OF_B)).isEqualTo("[]");

        shard.serve(LOWER_HALF);
        assertThat(shard.ask(STATS_OF_B)).contains("\"network-bytes-in\", :0");
    }

    @Test
    void an_unknown_word_in_the_directive_is_logged() {
        assertThat(client.send("CONFIG SET cluster-slot-stats-enabled true")).isEqualTo("+OK");
        assertThat(shard.node.logged).anyMatch(line -> line.contains("no, yes, cpu, net, mem, got true"));
    }
}
