package io.redisreplicaset.operator.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.plugin.BigKeyProbe.BigKey;
import io.redisreplicaset.operator.plugin.BigKeyProbe.Bin;
import io.redisreplicaset.operator.plugin.BigKeyProbe.Sizes;
import io.redisreplicaset.operator.plugin.TrafficProbe.BusySlot;
import io.redisreplicaset.operator.plugin.TrafficProbe.HotKey;
import io.redisreplicaset.operator.plugin.TrafficProbe.Traffic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The probes of `kubectl rrs top` against a scripted data node, in virtual time. `TopIT` has real ones.
final class TopProbesTest {
    private static final PodReply NIL = new PodReply.Absent();

    private final List<String> sent = new ArrayList<>();
    private long nowNanos;

    /// @param replies maps a command to a [PodReply], a string, a number or a list of these
    private PacedNode node(Function<String, Object> replies) {
        return new PacedNode() {
            @Override
            public String name() {
                return "cache-0";
            }

            @Override
            public List<PodReply> pipeline(List<List<byte[]>> commands) {
                List<PodReply> all = new ArrayList<>();
                for (List<byte[]> words : commands) {
                    sent.add(words.stream().map(word -> new String(word, UTF_8)).collect(Collectors.joining(" ")));
                    all.add(reply(replies.apply(sent.getLast())));
                }
                return all;
            }

            @Override
            public long nanos() {
                return nowNanos;
            }

            @Override
            public void pause(Duration time) {
                nowNanos += time.toNanos();
            }
        };
    }

    private static PodReply reply(Object value) {
        return switch (value) {
            case PodReply reply -> reply;
            case Number number -> new PodReply.Numeric(number.longValue());
            case List<?> list ->
                new PodReply.Sequence(list.stream().map(TopProbesTest::reply).toList());
            default -> new PodReply.Bytes(value.toString().getBytes(UTF_8));
        };
    }

    /// In two seconds, every tenth command was sampled, and `k` had half of all bytes.
    private static Object session(int isActive) {
        return List.of(List.of(
                "tracking-active", isActive,
                "sample-ratio", 10,
                "net-bytes-all-commands-all-slots", 2000,
                "collection-start-time-unix-ms", 60_000,
                "collection-duration-ms", 2000,
                "by-net-bytes", List.of("k", 100)));
    }

    @Test
    void a_data_node_of_0_4_0_is_named_as_too_old() {
        PacedNode old = node(_ -> new PodReply.Failure("ERR unknown command 'HOTKEYS', with args beginning with: "));

        assertThatThrownBy(() -> new TrafficProbe(old, true, 5, 10).measure(""))
                .hasMessageContaining("newer than 0.4.0");
    }

    @Test
    void the_results_of_a_stopped_session_are_shown_and_left_alone() throws Exception {
        Traffic traffic = new TrafficProbe(node(_ -> session(0)), true, 5, 10).measure("the command");

        assertThat(sent).containsExactly("HOTKEYS GET");
        assertThat(traffic.byBytes()).containsExactly(new HotKey("cache-0", "k", 500, 0.5));
        assertThat(traffic.note().orElseThrow())
                .contains("1970-01-01T00:01:00Z")
                .endsWith("the command");
    }

    @Test
    void a_running_session_is_only_read_and_its_last_state_outlives_it() throws Exception {
        PacedNode node = node(_ -> nowNanos < 2_500_000_000L ? session(1) : NIL);

        Traffic traffic = new TrafficProbe(node, false, 5, 10).measure("");

        assertThat(sent).containsOnly("HOTKEYS GET");
        assertThat(traffic.byBytes()).hasSize(1);
        assertThat(traffic.note().orElseThrow()).contains("another client's");
    }

    @Test
    void slots_that_were_counted_before_show_only_their_increase() throws Exception {
        PacedNode node = node(command -> switch (command) {
            case "HOTKEYS GET" -> sent.size() == 1 ? NIL : session(1);
            case "HOTKEYS START METRICS 2 CPU NET COUNT 10 DURATION 5 TRANSIENT" -> "OK";
            case "CLUSTER SLOT-STATS SLOTSRANGE 0 2047" ->
                List.of(
                        List.of(1, List.of("key-count", 7, "cpu-usec", 9_000_000)),
                        List.of(2, List.of("key-count", 3, "cpu-usec", 50 + nowNanos / 1_000_000)));
            default -> List.of();
        });

        Traffic traffic = new TrafficProbe(node, true, 5, 10).measure("");

        assertThat(traffic.slots()).containsExactly(new BusySlot("cache-0", 2, 3, 1000, 0, 0));
        assertThat(traffic.note()).isEmpty();
    }

    @Test
    void a_scan_is_paced_and_says_how_much_it_covered_in_its_time() throws Exception {
        PacedNode node = node(command -> switch (command.split(" ", -1)[0]) {
            case "INFO" -> command.endsWith("keyspace") ? "db0:keys=9000000,expires=0" : "";
            case "SCAN" ->
                List.of("7", IntStream.range(0, 500).boxed().map(i -> "k" + i).toList());
            case "MEMORY" -> Integer.parseInt(command.substring("MEMORY USAGE k".length()));
            case "TYPE" -> "hash";
            case "HLEN" -> 4;
            default -> "OK";
        });

        Sizes sizes = new BigKeyProbe(node, 1, 2).measure(false);

        assertThat(sizes.biggest()).extracting(BigKey::key).containsExactly("k499", "k498");
        assertThat(sizes.notes())
                .containsExactly(
                        "the scan covered 50000 of 9000000 keys, so bigger ones may exist. Raise --scan-seconds",
                        "key lengths need a data node image newer than 0.4.0");
        assertThat(sent.stream()
                        .map(command -> command.replaceAll(" k\\d+$", ""))
                        .distinct())
                .containsExactly(
                        "CLIENT NO-TOUCH ON",
                        "INFO keysizes",
                        "INFO keyspace",
                        "SCAN 0 COUNT 500",
                        "MEMORY USAGE",
                        "SCAN 7 COUNT 500",
                        "TYPE",
                        "HLEN");
    }

    @Test
    void a_big_key_of_a_type_without_a_length_is_listed() throws Exception {
        PacedNode node = node(command -> switch (command) {
            case "INFO keyspace" -> "db0:keys=1,expires=0";
            case "SCAN 0 COUNT 500" -> List.of("0", List.of("doc"));
            case "MEMORY USAGE doc" -> 5000;
            case "TYPE doc" -> "ReJSON-RL";
            default -> "";
        });

        assertThat(new BigKeyProbe(node, 1, 2).measure(false).biggest())
                .containsExactly(new BigKey("cache-0", 0, "doc", "ReJSON-RL", 5000, OptionalLong.empty()));
    }

    @Test
    void keys_that_vanish_or_move_are_skipped_and_the_histogram_is_awaited() throws Exception {
        PacedNode node = node(command -> switch (command) {
            case "INFO keysizes" ->
                nowNanos < 2_000_000_000L
                        ? "db3_distrib_sets_items:1=1\r\nkeysizes_age_ms:60000"
                        : "db3_distrib_sets_items:0=1,2K=5\r\nkeysizes_age_ms:2000";
            case "INFO keyspace" -> "db3:keys=4,expires=0";
            case "SCAN 0 COUNT 500" -> List.of("0", List.of("gone", "moved", "late", "kept"));
            case "MEMORY USAGE gone" -> NIL;
            case "MEMORY USAGE moved" -> new PodReply.Failure("MOVED 1 10.0.0.1:6379");
            case "MEMORY USAGE late", "MEMORY USAGE kept", "SCARD kept" -> 9;
            case "TYPE late" -> "none";
            case "TYPE kept" -> "set";
            default -> "OK";
        });

        Sizes sizes = new BigKeyProbe(node, 30, 10).measure(true);

        assertThat(sent).contains("READONLY", "SELECT 3");
        assertThat(sizes.bins()).containsExactly(new Bin("sets", 0, 1), new Bin("sets", 2048, 5));
        assertThat(sizes.notes()).isEmpty();
        assertThat(TopText.sizes(List.of(sizes), 10))
                .containsSubsequence(
                        "9 B      set    9        3    cache-0   kept",
                        "TYPE   <32   <1K   <32K   <1M   <32M   >=32M",
                        "sets   1     0     5      0     0      0");
    }
}
