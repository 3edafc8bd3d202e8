package io.redisreplicaset.operator.archiver;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.archive.Segment;
import io.redisreplicaset.operator.archive.Window;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What an idle set costs, and what it still promises. The parameter is the number of shards, or 0 for a replica set.
final class IdleArchiveTest {
    /// The default retention, and the day for which the oldest base may precede it.
    private static final int KEPT_DAYS = 8;

    /// PUTs and GETs. The audit's listings have a budget of their own.
    private static final int MAX_REQUESTS_PER_HOUR = 85;

    /// With the listings and deletions of the audit, retention and the index.
    private static final int MAX_ALL_REQUESTS_PER_HOUR = 158;

    /// Ends in the middle of a period of the longest kind.
    private static final Duration LONG_IDLE = ofMinutes(105);

    @TempDir
    private Path spool;

    private ModelCluster idle(int shards, Duration time) throws IOException, InterruptedException {
        ModelCluster cluster = new ModelCluster(shards, spool);
        cluster.start();
        cluster.run(ofSeconds(30), 0);
        cluster.run(time);
        return cluster;
    }

    private static long unprovenMillis(ModelCluster cluster) {
        return cluster.nowMillis() - cluster.windows().getLast().toMillis();
    }

    private static int requests(FaultyStore store) {
        return store.writes + store.reads;
    }

    private static int allRequests(FaultyStore store) {
        return requests(store) + store.listedPages + store.listedDirectories + store.removals;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void an_idle_set_keeps_few_objects_costs_few_requests_and_raises_no_alarm(int shards) throws Exception {
        ModelCluster cluster = idle(shards, ofHours(2));
        int writes = cluster.store.writes;
        int requests = requests(cluster.store);
        int allRequests = allRequests(cluster.store);
        int streams = Math.max(1, shards);

        for (int hour = 0; hour < ofDays(1).toHours(); hour++) {
            cluster.run(ofHours(1));
            assertThat(cluster.archive().lagSeconds()).isZero();
        }

        assertThat((cluster.store.writes - writes) * KEPT_DAYS / streams).isLessThan(1_500);
        assertThat((requests(cluster.store) - requests) / 24 / streams).isLessThanOrEqualTo(MAX_REQUESTS_PER_HOUR);
        assertThat((allRequests(cluster.store) - allRequests) / 24.0 / streams)
                .isLessThanOrEqualTo(MAX_ALL_REQUESTS_PER_HOUR);
        assertThat(cluster.events).containsExactly(Reason.ARCHIVE_CURRENT);
        assertThat(cluster.windows()).hasSize(1);
    }

    @Test
    void idle_shards_cost_nothing_more_beside_a_busy_one_and_its_cuts_restore_from_the_store_alone() throws Exception {
        ModelCluster cluster = idle(3, LONG_IDLE);
        int segments = cluster.store.paths(".*/shard-[12]/log/.*").size();

        cluster.run(ofMinutes(3), 0);
        cluster.kill();

        assertThat(cluster.store.paths(".*/shard-[12]/log/.*")).hasSize(segments);
        assertThat(cluster.restore(cluster.nowMillis())).contains(cluster.data());
        assertThat(cluster.listedWindows())
                .singleElement()
                .extracting(Window::toMillis)
                .isEqualTo(cluster.nowMillis());
        assertThat(cluster.archive().end().orElseThrow().toEpochMilli()).isEqualTo(cluster.nowMillis());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void the_first_write_after_a_long_idle_time_is_stored_within_an_interval(int shards) throws Exception {
        ModelCluster cluster = idle(shards, LONG_IDLE);
        long beforeMillis = cluster.nowMillis() - 60_000;
        List<Long> before = cluster.data();
        assertThat(cluster.restore(beforeMillis)).as("not proven yet").isEmpty();

        cluster.write(0);
        cluster.run(SimulatedArchiver.INTERVAL);

        assertThat(cluster.windows()).hasSize(1);
        assertThat(cluster.restore(cluster.windows().getLast().toMillis())).contains(cluster.data());
        assertThat(cluster.restore(beforeMillis)).contains(before);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void a_time_soon_after_a_write_is_soon_restorable(int shards) throws Exception {
        ModelCluster cluster = idle(shards, Duration.ZERO);
        long wroteMillis = cluster.nowMillis();

        for (int tick = 0; tick < 1_000; tick++) {
            cluster.run(ModelCluster.TICK);
            assertThat(unprovenMillis(cluster)).isLessThanOrEqualTo(10_000 + (cluster.nowMillis() - wroteMillis) / 4);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void the_successor_of_a_killed_archiver_leaves_no_gap_and_no_lag(int shards) throws Exception {
        ModelCluster cluster = idle(shards, LONG_IDLE);
        long killedMillis = cluster.nowMillis();
        assertThat(unprovenMillis(cluster)).isGreaterThan(120_000);

        cluster.kill();
        cluster.run(ofSeconds(30));
        cluster.start();
        cluster.poll();
        cluster.run(ofSeconds(20));

        assertThat(cluster.events).containsExactly(Reason.ARCHIVE_CURRENT);
        assertThat(cluster.windows()).hasSize(1);
        assertThat(cluster.restore(killedMillis)).contains(cluster.data());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void a_graceful_stop_stores_the_idle_time(int shards) throws Exception {
        ModelCluster cluster = idle(shards, LONG_IDLE);

        cluster.stop();

        assertThat(cluster.restore(cluster.nowMillis())).contains(cluster.data());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void a_failover_of_an_idle_set_leaves_no_gap(int shards) throws Exception {
        ModelCluster cluster = idle(shards, LONG_IDLE);

        cluster.shard(0).failOver(cluster.nowMillis(), false);
        cluster.run(ofSeconds(20));

        assertThat(cluster.events).containsExactly(Reason.ARCHIVE_CURRENT);
        assertThat(cluster.windows()).hasSize(1);
        assertThat(unprovenMillis(cluster)).isLessThan(20_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_flush_while_the_archiver_of_idle_shards_restarts_leaves_no_gap_and_can_be_undone(boolean failsOver)
            throws Exception {
        ModelCluster cluster = idle(2, LONG_IDLE);
        long shownMillis = cluster.archive().currentUntil().orElseThrow().toEpochMilli();
        List<Long> before = cluster.data();

        cluster.kill();
        cluster.run(ofSeconds(5));
        if (failsOver) {
            cluster.shard(1).failOver(cluster.nowMillis(), false);
            cluster.shard(1).send("PUBLISH", "__replicaset__:epoch", "2");
        }
        cluster.shard(1)
                .send("REPLCONF", "GETACK", "*", "replicaset-time", cluster.nowMillis() + " " + SimulatedSet.ID);
        cluster.shard(1).send("FLUSHALL");
        cluster.run(ofSeconds(10), 1);
        cluster.start();
        cluster.run(ofSeconds(20));

        assertThat(cluster.windows()).hasSize(1);
        assertThat(cluster.events).containsExactly(Reason.ARCHIVE_CURRENT);
        assertThat(cluster.restore(shownMillis)).contains(before);
        assertThat(cluster.restore(new RestoreTarget.Point.BeforeFlush(
                        cluster.archive().flushes().getFirst().id())))
                .contains(before);
    }

    @Test
    void a_kill_just_after_the_segments_of_idle_shards_leaves_no_gap() throws Exception {
        ModelCluster cluster = idle(2, LONG_IDLE);
        int segments = cluster.store.paths(".*/log/.*").size();
        while (cluster.store.paths(".*/log/.*").size() == segments) {
            cluster.run(ModelCluster.TICK);
        }

        cluster.kill();
        cluster.run(ofMinutes(1));
        cluster.start();
        cluster.run(ofSeconds(20));

        assertThat(cluster.windows()).hasSize(1);
    }

    @Test
    void an_idle_cut_does_not_stand_for_writes_that_no_cut_has() throws Exception {
        ModelCluster cluster = idle(2, LONG_IDLE);

        cluster.kill();
        cluster.run(ofMinutes(2), 1);
        long missedMillis = cluster.nowMillis();
        cluster.start();
        cluster.run(ofMinutes(1));

        assertThat(cluster.restore(missedMillis)).isEmpty();
        assertThat(cluster.windows()).hasSize(2);
    }

    @Test
    void the_times_of_a_busy_shard_stay_in_the_windows_if_an_idle_one_is_lost_with_the_archiver() throws Exception {
        ModelCluster cluster = idle(2, LONG_IDLE);
        cluster.run(ofMinutes(3), 0);
        long shownMillis = cluster.windows().getLast().toMillis();

        cluster.kill();
        cluster.run(ofMinutes(1));
        cluster.shard(1).restartEmpty(cluster.nowMillis());
        cluster.start();
        cluster.run(ofMinutes(1));

        assertThat(cluster.windows())
                .hasSize(2)
                .first()
                .extracting(Window::toMillis)
                .isEqualTo(shownMillis);
    }

    @Test
    void messages_are_stored_before_they_outgrow_the_smallest_backlog() throws Exception {
        ModelCluster cluster = idle(0, LONG_IDLE);

        cluster.shard(0).send("PUBLISH", "news", "x".repeat((int) StreamTail.MAX_IDLE_BYTES));
        cluster.run(ModelCluster.TICK);

        String last = cluster.store.paths(".*/log/.*").getLast();
        assertThat(Segment.parse(last.substring(last.indexOf(Segment.DIRECTORY)))
                        .map(Segment::end))
                .contains(cluster.shard(0).position());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void outages_of_the_store_and_the_stream_show_within_seventy_seconds(int shards) throws Exception {
        ModelCluster cluster = idle(shards, LONG_IDLE);

        cluster.store.isDown = true;
        assertArchivingAfter(cluster, ofSeconds(70), false);
        cluster.store.isDown = false;
        assertArchivingAfter(cluster, ofSeconds(10), true);
        cluster.cutOff(true);
        assertArchivingAfter(cluster, ofSeconds(70), false);
        cluster.cutOff(false);
        assertArchivingAfter(cluster, ofSeconds(10), true);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void a_store_that_refuses_only_writes_shows_after_the_next_segment(int shards) throws Exception {
        ModelCluster cluster = idle(shards, LONG_IDLE);

        cluster.store.refusedWrites = ".*";

        assertArchivingAfter(cluster, ofMinutes(18), false);
    }

    private static void assertArchivingAfter(ModelCluster cluster, Duration time, boolean isCurrent) throws Exception {
        cluster.run(time);
        assertThat(cluster.status().holds(ConditionType.ARCHIVING))
                .as("%s", cluster.status().conditions())
                .isEqualTo(isCurrent);
    }
}
