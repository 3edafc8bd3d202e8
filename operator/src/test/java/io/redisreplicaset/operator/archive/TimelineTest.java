package io.redisreplicaset.operator.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.testing.TestSeed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

final class TimelineTest {
    private static final long STEP_MILLIS = 10_000;
    private static final long HOUR_MILLIS = 3_600_000;
    private static final long DAY_MILLIS = 24 * HOUR_MILLIS;

    private final List<Segment> segments = new ArrayList<>();
    private final List<Base> bases = new ArrayList<>();
    private int ids;
    private long numbers;
    private StreamPosition end = new StreamPosition(nextId(), 0);
    private String parentId = end.id();
    private long nowMillis = STEP_MILLIS;

    @Test
    void writes_that_a_failover_lost_stay_restorable_at_their_time() {
        write(100);
        base();
        write(100);
        StreamPosition lost = write(100);
        failOver(100);
        StreamPosition kept = write(50);

        assertThat(timeline().at(35_000).orElseThrow().parts()).containsExactly(new Replay.Part(lost.id(), 101, 300));
        assertThat(timeline().latest().orElseThrow().parts())
                .containsExactly(new Replay.Part(lost.id(), 101, 200), new Replay.Part(kept.id(), 201, 250));
    }

    /// An archiver that returns from a partition goes on with lower numbers than its successor has used.
    @Test
    void the_latest_point_does_not_depend_on_the_order_of_two_archivers_segments() {
        write(100);
        base();
        write(100);
        Segment duplicate = segments.getLast();
        failOver(0);
        write(100);
        segments.add(duplicate);

        assertThat(timeline().latestMillis()).contains(nowMillis);
    }

    @Test
    void the_latest_point_follows_a_new_master_whose_clock_is_behind() {
        write(100);
        base();
        IntStream.range(0, 3).forEach(_ -> write(100));
        failOver(0);
        nowMillis -= 2 * STEP_MILLIS;
        StreamPosition latest = write(100);

        assertThat(timeline().latest().orElseThrow().parts().getLast().id()).isEqualTo(latest.id());
    }

    @Test
    void a_base_is_due_first_after_a_gap_and_once_the_log_is_long() {
        write(100);
        assertThat(BasePolicy.isDue(timeline())).isTrue();
        base();
        write(BasePolicy.MIN_LOG_BYTES + 1);
        assertThat(BasePolicy.isDue(timeline())).isFalse();
        IntStream.range(0, 6).forEach(_ -> write(0));
        assertThat(BasePolicy.isDue(timeline())).isTrue();
        base();
        assertThat(BasePolicy.isDue(timeline())).isFalse();
        gap();
        write(100);
        assertThat(BasePolicy.isDue(timeline())).isTrue();
    }

    /// The next segment's first mark has no line of its own, so only the plan can include them.
    @Test
    void writes_after_the_last_mark_of_a_segment_belong_to_all_later_times() {
        write(100);
        base();
        StreamPosition large = write(100);
        Segment last = segments.removeLast();
        segments.add(new Segment(last.number(), last.times(), false, last.id(), 101, 200, last.id(), last.checksum()));
        write(0);

        assertThat(timeline().latest().orElseThrow().parts())
                .containsExactly(new Replay.Part(large.id(), 101, 200), new Replay.Part(large.id(), 201, 200));
        assertThat(timeline().windows().list()).hasSize(1);
    }

    @Test
    void a_failover_to_before_the_only_base_needs_a_new_one() {
        write(100);
        base();
        failOver(50);
        write(100);

        assertThat(timeline().latest()).isEmpty();
        assertThat(BasePolicy.isDue(timeline())).isTrue();
    }

    /// An archiver of 0.4.0 took the correction for an idle hour.
    @Test
    void a_clock_that_was_briefly_behind_changes_no_earlier_time_and_fills_no_gap() {
        nowMillis = DAY_MILLIS;
        write(100);
        base();
        StreamPosition good = write(100);
        long goodMillis = nowMillis;
        gap();
        write(100);
        base();
        write(100);
        Windows before = timeline().windows();
        long reachedMillis = nowMillis;
        nowMillis -= HOUR_MILLIS;
        write(100);
        leap(HOUR_MILLIS);
        write(100);

        assertThat(timeline().at(goodMillis).orElseThrow().parts().getLast().lastOffset())
                .isEqualTo(good.offset());
        assertThat(timeline().windows().until(reachedMillis)).isEqualTo(before);
        assertThat(timeline().at(nowMillis)).isEqualTo(timeline().latest());
    }

    @Test
    void a_clock_that_was_briefly_a_year_ahead_leaves_no_window_and_stops_neither_bases_nor_retention() {
        write(100);
        base();
        write(100);
        leap(365 * DAY_MILLIS);
        base();
        failOver(0);
        write(100);
        nowMillis -= 365 * DAY_MILLIS;
        IntStream.range(0, 20).forEach(_ -> write(100));

        assertThat(timeline().windows().endMillis()).contains(nowMillis);
        assertThat(timeline().at(nowMillis + HOUR_MILLIS)).isEmpty();
        assertThat(timeline().at(nowMillis)).isEqualTo(timeline().latest());
        assertThat(BasePolicy.isDue(timeline())).isTrue();
        base();
        write(100);
        expire(nowMillis - STEP_MILLIS);
        assertThat(bases).hasSize(1);
        assertThat(segments).hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void the_latest_point_follows_a_set_that_restarted_empty_with_its_clock_behind() {
        nowMillis = DAY_MILLIS;
        write(100);
        base();
        nowMillis -= HOUR_MILLIS;
        end = new StreamPosition(nextId(), 0);
        parentId = end.id();
        write(100);
        base();

        assertThat(timeline().latest().orElseThrow().base()).isEqualTo(bases.getLast());
    }

    @Test
    void a_gap_counts_towards_the_retention_only_a_day_later() {
        Window week = new Window(0, 7 * DAY_MILLIS);
        long next = 365 * DAY_MILLIS;

        assertThat(Expiry.horizonMillis(
                        new Windows(List.of(week, new Window(next, next + HOUR_MILLIS))), Duration.ofDays(7)))
                .isEqualTo(HOUR_MILLIS);
        assertThat(Expiry.horizonMillis(
                        new Windows(List.of(week, new Window(next, next + DAY_MILLIS))), Duration.ofDays(7)))
                .isEqualTo(next - 6 * DAY_MILLIS);
    }

    @Test
    void a_cut_in_the_future_keeps_no_later_cut_out_of_the_windows() {
        CutTimeline cuts = new CutTimeline();
        LongStream.of(10_000, DAY_MILLIS, 20_000, 30_000)
                .forEach(millis -> cuts.add(new Cut(millis, 1, 10, "", millis)));

        assertThat(cuts.windows(_ -> new Windows(List.of(new Window(0, 30_000))))
                        .list())
                .containsExactly(new Window(10_000, 30_000));
        assertThat(cuts.cover(15_000)).isTrue();
    }

    /// Retention deletes as the archiver does: the bases that have expired, and segments up to the first that has not.
    @RepeatedTest(200)
    void retention_keeps_every_time_since_its_floor_and_deletes_the_rest_in_the_end() {
        Random random = new Random(TestSeed.next());
        for (int step = 0; step < 60; step++) {
            write(random.nextInt(3) * 50L);
            switch (random.nextInt(12)) {
                case 0, 1 -> base();
                case 2 -> failOver(0);
                case 3 -> failOver(Math.min(end.offset(), random.nextInt(5) * 50L));
                case 4 -> gap();
                default -> {}
            }
        }
        write(50);
        base();
        write(50);
        Windows shown = timeline().windows();

        for (long floor = 0; floor < nowMillis; floor = Math.min(nowMillis, floor + random.nextLong(8 * STEP_MILLIS))) {
            expire(floor);
            Timeline left = timeline();
            assertThat(left.windows().since(floor)).as("since %d", floor).isEqualTo(shown.since(floor));
            for (Window window : shown.since(floor).list()) {
                assertComplete(left.at(window.fromMillis()).orElseThrow());
                assertComplete(left.at(random.nextLong(window.fromMillis(), window.toMillis() + 1))
                        .orElseThrow());
            }
        }
        expire(nowMillis);
        assertThat(bases).hasSize(1);
        assertThat(segments).hasSizeLessThanOrEqualTo(2);
    }

    private void expire(long floorMillis) {
        Expiry expiry = timeline().expiry(floorMillis);
        bases.removeIf(expiry::includes);
        while (expiry.includes(segments.getFirst())) {
            segments.removeFirst();
        }
    }

    private void assertComplete(Replay replay) {
        assertThat(bases).contains(replay.base());
        long offset = replay.base().position().offset();
        for (Replay.Part part : replay.parts()) {
            assertThat(part.firstOffset()).isEqualTo(offset + 1);
            for (Segment segment : segments) {
                if (part.overlaps(segment) && segment.firstOffset() <= offset + 1) {
                    offset = Math.min(part.lastOffset(), Math.max(offset, segment.lastOffset()));
                }
            }
            assertThat(offset).isEqualTo(part.lastOffset());
        }
    }

    /// Goes through the files' names, as a listing does.
    private Timeline timeline() {
        Timeline timeline = new Timeline();
        bases.forEach(base -> timeline.add(Base.parse(base.path(), base.bytes()).orElseThrow()));
        segments.forEach(segment -> timeline.add(Segment.parse(segment.path()).orElseThrow()));
        return timeline;
    }

    private StreamPosition write(long bytes) {
        return write(bytes, STEP_MILLIS);
    }

    /// Writes a segment during which the clock jumps ahead.
    private void leap(long millis) {
        write(100, STEP_MILLIS + millis);
    }

    private StreamPosition write(long bytes, long millis) {
        Optional<Window> times = Optional.of(new Window(nowMillis, nowMillis + millis));
        segments.add(new Segment(
                ++numbers, times, true, end.id(), end.offset() + 1, end.offset() + bytes, parentId, "0".repeat(16)));
        nowMillis += millis;
        parentId = end.id();
        end = segments.getLast().end();
        return end;
    }

    private void base() {
        bases.add(new Base(nowMillis, end, 1));
    }

    private void failOver(long lostBytes) {
        end = new StreamPosition(nextId(), end.offset() - lostBytes);
    }

    private void gap() {
        nowMillis += STEP_MILLIS;
        end = new StreamPosition(end.id(), end.offset() + 1_000);
    }

    private String nextId() {
        return "%040x".formatted(++ids);
    }
}
