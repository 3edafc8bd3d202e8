package io.redisreplicaset.operator.archiver;

import static io.redisreplicaset.operator.archiver.SyntheticArchive.base;
import static io.redisreplicaset.operator.archiver.SyntheticArchive.millis;
import static io.redisreplicaset.operator.archiver.SyntheticArchive.segment;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.redisreplicaset.operator.archive.ArchiveClock;
import io.redisreplicaset.operator.archive.ArchiveIndex;
import io.redisreplicaset.operator.archive.CutTimeline;
import io.redisreplicaset.operator.archive.StoredSegment;
import io.redisreplicaset.operator.archive.Timeline;
import io.redisreplicaset.operator.archive.Window;
import io.redisreplicaset.operator.archiver.RestoreTarget.Point;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Counts the listings that a [SyntheticArchive] costs.
final class LargeArchiveTest {
    private static final long MAX_LISTINGS = 50;
    private static final long HOUR = Duration.ofHours(1).dividedBy(SyntheticArchive.INTERVAL);
    private static final long DAY = 24 * HOUR;

    private Path spool;
    private SyntheticArchive store = new SyntheticArchive(2, Duration.ofDays(1));
    private int shards = 2;
    private long steadyMillis;

    @BeforeEach
    void spool(@TempDir Path directory) {
        spool = directory;
    }

    @Test
    void with_64_shards_and_30_days_a_start_and_each_restore_need_under_50_listings_per_shard()
            throws IOException, InterruptedException {
        shards = 64;
        store = new SyntheticArchive(shards, Duration.ofDays(30));
        String flush = store.flushAfter(20 * DAY + 4);
        indexAllShardsLikeTheFirst();
        store.grow(HOUR + 3);
        long last = store.lastNumber;

        store.listedPages.set(0);
        Archiver archiver = start(Duration.ofDays(35));
        assertThat(store.listedPages.get()).isLessThan(shards * MAX_LISTINGS);
        assertThat(archiver.report().windows()).containsExactly(new Window(millis(1), millis(last)));
        assertThat(archiver.stream(63).read(Timeline::bases)).hasSizeLessThanOrEqualTo(64);

        assertRestoresCheaply(new Point.At(Instant.ofEpochMilli(millis(11 * DAY + 5) + 999)), 11 * DAY + 5);
        assertRestoresCheaply(new Point.At(Instant.ofEpochMilli(millis(1))), 1);
        assertRestoresCheaply(new Point.BeforeFlush(flush), 20 * DAY + 4);
        assertRestoresCheaply(new Point.Latest(), last);
    }

    /// A full listing of 64 shards takes minutes, so only [LargeArchiveIT] does that.
    private void indexAllShardsLikeTheFirst() throws IOException {
        StoredStream first = new StoredStream(store.directory().shard(0));
        first.open(Optional.empty());
        first.complete();
        Map<Integer, ArchiveIndex.Entry> entries = new TreeMap<>();
        IntStream.range(0, shards).forEach(shard -> entries.put(shard, first.indexEntry()));
        var cuts = new CutTimeline.Stretch(millis(1), store.cut(store.lastNumber), false);
        new IndexDirectory(store.directory()).write(new ArchiveIndex(entries, List.of(cuts)));
    }

    private void assertRestoresCheaply(Point point, long number) throws IOException {
        for (int shard : List.of(0, shards - 1)) {
            store.listedPages.set(0);
            store.listedShards.clear();

            assertRestores(point, shard, number, number - number % SyntheticArchive.SEGMENTS_PER_BASE);

            assertThat(store.listedPages.get()).as("%s", point).isLessThan(MAX_LISTINGS);
            // An archive without an ancestry is known by its first segment.
            assertThat(store.listedShards)
                    .isSubsetOf(
                            store.directory().shard(shard).path(),
                            store.directory().shard(0).path());
        }
    }

    private void assertRestores(Point point, int shard, long number, long baseNumber) throws IOException {
        RestoreTarget.Plan plan = plan(point, shard);
        assertThat(plan.millis()).isEqualTo(millis(number));
        assertThat(plan.replay().orElseThrow().base()).isEqualTo(base(baseNumber));
        assertThat(plan.segments().stream().map(StoredSegment::segment))
                .containsExactlyElementsOf(LongStream.rangeClosed(baseNumber + 1, number)
                        .mapToObj(SyntheticArchive::segment)
                        .toList());
        assertThat(plan.warnings()).isEmpty();
    }

    @Test
    void without_an_index_the_streams_can_be_continued_before_the_long_listing()
            throws IOException, InterruptedException {
        store = new SyntheticArchive(shards, Duration.ofDays(30));
        Archiver archiver = archiver(Duration.ofDays(35));

        archiver.open();

        assertThat(store.listedPages.get()).isLessThan(shards * MAX_LISTINGS);
        assertThat(archiver.stream(1).read(Timeline::lastSegment)).contains(segment(30 * DAY));
        assertThat(archiver.report().loaded()).isFalse();
    }

    @Test
    void without_an_index_a_restore_lists_only_its_own_shard() throws IOException {
        shards = 64;
        store = new SyntheticArchive(shards, Duration.ofHours(6));

        assertRestoresCheaply(at(HOUR + 2), HOUR + 2);
    }

    @Test
    void an_hour_of_checks_retention_and_index_costs_the_same_for_one_day_and_for_four()
            throws IOException, InterruptedException {
        for (Duration length : List.of(Duration.ofDays(1), Duration.ofDays(4))) {
            store = new SyntheticArchive(shards, length);
            Archiver archiver = start(length.minusHours(2));
            store.listedPages.set(0);

            run(archiver, 60, true);
            expire(archiver);

            assertThat(store.listedPages.get()).isLessThan(shards * 140L + 40);
            assertThat(archiver.report().warning()).isEmpty();
        }
    }

    @Test
    void retention_deletes_up_to_the_last_base_before_the_floor_and_an_older_index_still_serves()
            throws IOException, InterruptedException {
        Archiver archiver = start(Duration.ofHours(12));
        run(archiver, 2, false);

        expire(archiver);

        long floor = 11 * HOUR;
        assertThat(store.has(1, base(floor - 6).path())).isFalse();
        assertThat(store.has(1, segment(floor - 1).path())).isFalse();
        assertRestores(at(floor + 1), 1, floor + 1, floor);
        assertThatThrownBy(() -> plan(at(floor - 1), 1)).hasMessageContaining("is before the beginning");
        assertThat(start(Duration.ofDays(2)).report().windows())
                .containsExactly(new Window(millis(floor), millis(DAY)));
        run(archiver, 60, false);
        assertThat(archiver.report().warning()).isEmpty();
    }

    @Test
    void a_shorter_retention_frees_a_store_that_refuses_every_write() throws IOException, InterruptedException {
        start(Duration.ofDays(2));
        store.isFull = true;

        expire(start(Duration.ofHours(12)));

        assertThat(store.has(0, segment(10 * HOUR).path())).isFalse();
    }

    @Test
    void a_store_that_keeps_listing_deleted_files_gets_no_second_deletion_of_segments_and_bases()
            throws IOException, InterruptedException {
        store.keepsDeletedFiles = true;
        Archiver archiver = start(Duration.ofHours(12));
        expire(archiver);
        store.deletions.set(0);
        store.listedPages.set(0);

        expire(archiver);
        run(archiver, 60, false);

        assertThat(store.deletions.get()).as("only the cuts of one directory").isLessThan(1_000);
        assertThat(store.listedPages.get()).isLessThan(shards * 80L + 40);
    }

    @Test
    void an_old_file_that_is_lost_leaves_the_windows_and_every_shard_refuses_its_times()
            throws IOException, InterruptedException {
        Archiver archiver = start(Duration.ofDays(2));
        run(archiver, 2, false);
        store.lose(1, segment(2_001).path());
        store.truncate(1, segment(5_001).path());

        assertThatThrownBy(() -> plan(at(2_002), 1)).hasMessageContainingAll("shard 1: ", "has no base before it");
        run(archiver, 45, false);

        assertThat(archiver.report().windows())
                .containsExactly(
                        new Window(millis(1), millis(2_000)),
                        new Window(millis(2_004), millis(5_000)),
                        new Window(millis(5_004), millis(DAY)));
        assertThatThrownBy(() -> plan(at(2_002), 0)).hasMessageContainingAll("shard 1: ", "has no base before it");

        store.putBack(1, segment(2_001).path());
        assertRestores(at(2_002), 0, 2_002, 1_998);
        assertRestores(at(2_002), 1, 2_002, 1_998);
        run(archiver, 45, false);
        assertThat(archiver.report().windows()).hasSize(2);
    }

    @Test
    void a_lost_base_of_the_latest_point_is_noticed_at_the_next_check() throws IOException, InterruptedException {
        Archiver archiver = start(Duration.ofDays(2));
        store.lose(0, base(DAY).path());

        run(archiver, 1, false);

        assertThat(archiver.stream(0).read(Timeline::latest).orElseThrow().base())
                .isEqualTo(base(DAY - 6));
    }

    @Test
    void lost_cuts_leave_the_windows_even_at_the_edge_of_a_directory() throws IOException, InterruptedException {
        Archiver archiver = start(Duration.ofDays(2));
        long edge = LongStream.range(2_000, DAY)
                .filter(number -> CutDirectory.of(millis(number)) > CutDirectory.of(millis(number - 1)))
                .findFirst()
                .orElseThrow();
        for (long number = edge - 2; number < edge + 2; number++) {
            store.remove(store.directory().root().path() + store.cut(number).path());
        }

        run(archiver, 20, false);

        assertThat(archiver.report().windows())
                .containsExactly(new Window(millis(1), millis(edge - 3)), new Window(millis(edge + 2), millis(DAY)));
    }

    @Test
    void a_mark_from_outside_ends_the_window_in_the_next_round() throws IOException, InterruptedException {
        Archiver archiver = start(Duration.ofDays(2));
        run(archiver, 2, false);

        store.directory().shard(1).markDamaged(segment(2_001).path());

        assertThat(start(Duration.ofDays(2)).report().windows()).hasSize(2);
        expire(archiver);
        assertThat(archiver.report().windows()).hasSize(2);
    }

    @Test
    void a_flush_after_the_index_is_found_and_a_damaged_index_is_ignored() throws IOException, InterruptedException {
        run(start(Duration.ofDays(2)), 2, false);
        store.grow(HOUR);
        Point flush = new Point.BeforeFlush(store.flushAfter(DAY + 7));
        assertRestores(flush, 1, DAY + 7, DAY + 6);

        for (String path : store.written(ArchiveIndex.DIRECTORY)) {
            store.write(path, new ByteArrayInputStream(new byte[] {1}), 1);
        }

        assertRestores(flush, 1, DAY + 7, DAY + 6);
        assertThat(start(Duration.ofDays(2)).report().windows())
                .containsExactly(new Window(millis(1), millis(DAY + HOUR)));
    }

    @Test
    void a_bucket_that_locks_young_files_gets_its_indexes_and_is_rid_of_them_later()
            throws IOException, InterruptedException {
        store = new SyntheticArchive(shards, Duration.ofMinutes(10));
        store.refusesDeletions = true;
        Archiver archiver = start(Duration.ofDays(2));

        run(archiver, 12 * 60, false);
        assertThat(store.written(ArchiveIndex.DIRECTORY)).hasSize(12);

        store.refusesDeletions = false;
        run(archiver, 60, false);
        assertThat(store.written(ArchiveIndex.DIRECTORY)).hasSize(2);
    }

    @Test
    void retention_keeps_the_cut_and_the_base_that_an_idle_cut_refers_to_across_the_floor()
            throws IOException, InterruptedException {
        long last = 9 * HOUR + 1;
        long resumed = 13 * HOUR;
        for (long number = last + 1; number <= resumed; number++) {
            store.remove(store.directory().root().path() + store.cut(number).path());
        }
        store.addIdleCut(resumed, last);
        Archiver archiver = start(Duration.ofHours(12));

        expire(archiver);

        assertThat(plan(at(12 * HOUR), 1).replay().orElseThrow().base()).isEqualTo(base(9 * HOUR));
        assertThat(archiver.report().windows()).containsExactly(new Window(millis(12 * HOUR), millis(DAY)));
        assertThat(store.has(1, base(9 * HOUR - 6).path())).isFalse();
    }

    private static Point at(long number) {
        return new Point.At(Instant.ofEpochMilli(millis(number)));
    }

    private RestoreTarget.Plan plan(Point point, int shard) throws IOException {
        return new RestoreTarget(point, Optional.of(shard)).plan(store.directory(), Set.of());
    }

    private Archiver archiver(Duration retention) throws IOException {
        return store.archiver(spool, retention, () -> new ArchiveClock.Now(millis(store.lastNumber), steadyMillis));
    }

    private Archiver start(Duration retention) throws IOException, InterruptedException {
        Archiver archiver = archiver(retention);
        archiver.open();
        archiver.complete();
        archiver.owner().claim(0, "set");
        return archiver;
    }

    /// @param hasWrites whether the archive grows meanwhile
    private void run(Archiver archiver, int minutes, boolean hasWrites) throws IOException {
        for (int minute = 1; minute <= minutes; minute++) {
            steadyMillis += Duration.ofMinutes(1).toMillis();
            if (hasWrites) {
                store.archiveOneMinute(archiver);
            }
            for (int shard = 0; shard < shards; shard++) {
                boolean _ = archiver.audit(shard).checkIfDue();
            }
            if (minute % 2 == 0) {
                archiver.stored().checkCuts();
            }
            archiver.stored().writeIndexIfDue();
            if (minute % 60 == 0) {
                archiver.stored().expireIndexes();
            }
        }
    }

    private void expire(Archiver archiver) throws IOException {
        assertThat(archiver.stored().cuts().orElseThrow().expire(archiver.floorMillis()))
                .isTrue();
        Optional<Long> floor = archiver.stored().floorOfStreams(archiver.floorMillis());
        for (int shard = 0; shard < shards; shard++) {
            for (int round = 1; !archiver.audit(shard).expire(floor); round++) {
                assertThat(round).as("rounds of retention").isLessThan(5);
            }
        }
    }
}
