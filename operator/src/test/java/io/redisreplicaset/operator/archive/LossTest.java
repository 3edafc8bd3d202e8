package io.redisreplicaset.operator.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LossTest {
    private final LossFinder finder = new LossFinder();
    private long nowMillis;

    @Test
    void a_failover_a_restart_and_a_gap_that_keep_the_offset_are_no_loss() {
        add("a", "a", 0, 1_000);
        add("b", "a", 1_000, 2_000);
        add("b", "b", 3_000, 4_000);
        add("c", "c", 4_100, 5_000);

        assertThat(finder.all()).isEmpty();
    }

    @Test
    void a_failover_that_drops_only_a_ping_is_no_loss() {
        add("a", "a", 0, 1_014);
        add("b", "a", 1_000, 2_000);

        assertThat(finder.all()).isEmpty();
    }

    @Test
    void a_failover_that_drops_a_write_is_a_rollback() {
        long before = add("a", "a", 0, 1_020);
        add("b", "a", 1_000, 2_000);

        assertThat(finder.all()).containsExactly(new Loss(before, false, 20, List.of()));
    }

    @Test
    void dropped_bytes_are_no_loss_only_as_far_as_they_are_known_to_be_idle() {
        add("a", "a", 0, 1_056);
        finder.add(new Segment(2, Optional.empty(), true, "b", 1_001, 2_000, "a", "").withParentIdleThrough(1_056));
        assertThat(finder.all()).isEmpty();

        long before = add("a", "a", 1_056, 1_076);
        assertThat(finder.all()).containsExactly(new Loss(before, false, 76, List.of()));
    }

    @Test
    void a_restart_from_an_older_snapshot_is_a_rollback_although_it_leaves_a_gap() {
        long before = add("a", "a", 0, 17_933);
        add("b", "b", 17_611, 18_000);

        assertThat(finder.all()).containsExactly(new Loss(before, false, 322, List.of()));
    }

    @Test
    void an_empty_restart_is_a_reset_even_if_the_set_had_only_its_restored_data() {
        long before = add("a", "a", 200, 200);
        add("b", "b", 200, 9_000);

        assertThat(finder.all()).containsExactly(new Loss(before, true, 0, List.of()));
    }

    @Test
    void a_second_archiver_s_late_duplicates_neither_add_nor_move_a_loss() {
        add("a", "a", 0, 500);
        long before = add("a", "a", 500, 1_000);
        add("b", "b", 200, 300);
        add("a", "a", 0, 500);
        add("b", "b", 200, 400);

        assertThat(finder.all()).containsExactly(new Loss(before, true, 800, List.of()));
    }

    @Test
    void the_streams_and_not_the_clocks_decide_which_losses_precede_some_data() {
        long first = add("a", "a", 0, 1_000);
        nowMillis = 0;
        add("b", "b", 200, 300);
        add("c", "b", 300, 900);
        add("d", "c", 400, 500);

        assertThat(finder.before("a")).isEmpty();
        assertThat(finder.before("c")).extracting(Loss::beforeMillis).containsExactly(first);
        assertThat(finder.before("d")).extracting(Loss::reset).containsExactly(true, false);
    }

    @Test
    void only_a_new_stream_at_a_higher_offset_may_be_an_import() {
        add("a", "a", 0, 9_000);
        add("b", "b", 200, 300);
        long beforeImport = add("c", "b", 300, 900);
        add("d", "d", 9_500, 9_600);
        add("e", "d", 9_600, 9_700);

        assertThat(finder.possibleImportBefore("c")).isEmpty();
        assertThat(finder.possibleImportBefore("e")).contains(Instant.ofEpochMilli(beforeImport));
    }

    @Test
    void shards_that_fail_together_are_one_loss_at_the_last_cut() {
        Windows windows = new Windows(List.of(new Window(10_000, 20_000), new Window(60_000, 90_000)));
        Map<Integer, List<Loss>> byShard = Map.of(
                0, List.of(reset(5_000), reset(21_000), reset(70_000)),
                2, List.of(reset(24_000)));

        assertThat(Loss.of(byShard, windows, true))
                .containsExactly(new Loss(20_000, true, 200, List.of(0, 2)), new Loss(70_000, true, 100, List.of(0)));
    }

    private static Loss reset(long beforeMillis) {
        return new Loss(beforeMillis, true, 100, List.of());
    }

    /// Adds ten seconds of a stream, and returns their end.
    private long add(String id, String parentId, long afterOffset, long lastOffset) {
        Optional<Window> times = Optional.of(new Window(nowMillis, nowMillis + 10_000));
        finder.add(new Segment(nowMillis, times, true, id, afterOffset + 1, lastOffset, parentId, ""));
        nowMillis += 10_000;
        return nowMillis;
    }
}
