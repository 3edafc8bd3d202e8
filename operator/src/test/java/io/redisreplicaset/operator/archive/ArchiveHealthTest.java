package io.redisreplicaset.operator.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ArchivePolicy;
import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.OriginKind;
import io.redisreplicaset.operator.api.OriginStatus;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class ArchiveHealthTest {
    private static final Instant START = Instant.parse("2026-12-30T10:00:00Z");

    private ArchivePolicy policy = new ArchivePolicy(null, null);
    private String claim = "backups";
    private RedisReplicaSetStatus stored = RedisReplicaSetStatus.empty();

    @Test
    void an_archive_is_current_from_its_first_window_until_it_lags_by_a_minute() {
        assertThat(poll(0, report(""))).isEmpty();
        assertThat(condition().reason()).isEqualTo("ArchiveStarting");
        assertThat(poll(12, report("", window(0, 10)))).containsOnlyKeys(Reason.ARCHIVE_CURRENT);
        assertThat(poll(70, report("no route", window(0, 10)))).isEmpty();
        assertThat(stored.holds(ConditionType.ARCHIVING)).isTrue();

        assertThat(poll(71, report("no route", window(0, 10))))
                .containsExactly(Map.entry(
                        Reason.ARCHIVE_FAILING, "Nothing after 2026-12-30T10:00:10Z can be restored: no route"));
        assertThat(stored.holds(ConditionType.ARCHIVING)).isFalse();
        assertThat(archive().lagSeconds()).isEqualTo(61);
        assertThat(poll(80, report("no route", window(0, 10)))).isEmpty();
    }

    @Test
    void the_windows_stand_while_the_archiver_is_away_and_a_gap_is_reported_once() {
        poll(10, report("", window(0, 10)));

        poll(100, new ArchiveHealth.Poll.Unavailable("it is not scheduled", false));
        assertThat(condition().reason()).isEqualTo("ArchiverUnavailable");
        assertThat(archive().windows()).containsExactly(window(0, 10).status());

        assertThat(poll(200, report("", window(0, 10), window(190, 200))))
                .containsEntry(
                        Reason.ARCHIVE_GAP,
                        "The time between 2026-12-30T10:00:10Z and 2026-12-30T10:03:10Z cannot be restored");
        assertThat(poll(210, report("", window(5, 10), window(190, 210)))).isEmpty();
        assertThat(poll(220, report("", window(195, 220)))).isEmpty();
    }

    @Test
    void a_failed_retention_is_reported_once_although_the_archive_is_current() {
        poll(10, report("", window(0, 10)));
        var denied = new ArchiveHealth.Poll.Reported(
                new ArchiveReport(true, List.of(window(0, 10)), List.of(), "", "denied", null, List.of()));

        assertThat(poll(20, denied)).containsOnlyKeys(Reason.ARCHIVE_FAILING);
        assertThat(poll(30, denied)).isEmpty();
        assertThat(stored.holds(ConditionType.ARCHIVING)).isTrue();
    }

    @Test
    void another_store_has_none_of_the_windows() {
        poll(10, report("", window(0, 10)));
        claim = "other";

        poll(11, new ArchiveHealth.Poll.Unavailable("it is starting", true));
        assertThat(archive().windows()).isEmpty();
    }

    @Test
    void hibernation_is_no_fault() {
        poll(10, report("", window(0, 10)));

        assertThat(poll(1_000, new ArchiveHealth.Poll.Hibernated())).isEmpty();
        assertThat(condition().reason()).isEqualTo("Hibernated");
    }

    @Test
    void an_error_reaches_the_condition_at_once() {
        poll(20, report("no route", window(0, 10)));

        assertThat(condition().message()).endsWith("but no route");
    }

    @Test
    void the_clock_of_the_operator_neither_hides_an_outage_nor_invents_one() {
        poll(86_400, measured(5L, 100, -1, "", window(0, 10)));
        assertThat(condition().reason()).isEqualTo("ArchiveCurrent");

        poll(10, measured(300L, 400, -1, "denied", window(0, 10)));
        assertThat(condition().reason()).isEqualTo("ArchiveFailing");

        poll(20, new ArchiveHealth.Poll.Unavailable("it is not scheduled", false));
        assertThat(condition().reason()).isEqualTo("ArchiverUnavailable");
    }

    @Test
    void a_window_that_ends_tomorrow_hides_no_outage_of_an_earlier_archiver() throws IOException {
        long end = window(0, 86_400).toMillis();
        poll(100, new ArchiveHealth.Poll.Reported(ArchiveReport.parse("""
            {"loaded": true, "windows": [{"fromMillis": 1, "toMillis": %d}], "flushes": [], "error": "denied",
             "warning": ""}\
            """.formatted(end))));

        assertThat(condition().reason()).isEqualTo("ArchiveFailing");
    }

    @Test
    void the_errors_of_a_new_archiver_are_no_warning_for_a_minute_whatever_the_interval() {
        policy = new ArchivePolicy(ArchivePolicy.MAX_INTERVAL_SECONDS, null);

        assertThat(poll(5, measured(null, 5, -1, "the set has no master"))).isEmpty();
        assertThat(condition().message()).endsWith("the set has no master");

        assertThat(poll(61, measured(null, 61, -1, "the set has no master"))).containsOnlyKeys(Reason.ARCHIVE_FAILING);
    }

    @Test
    void the_gap_of_a_resharding_is_normal_and_the_next_one_is_not() {
        poll(10, measured(0L, 100, -1, "", window(0, 10)));

        assertThat(poll(40, measured(0L, 130, 30, "", window(0, 10), window(30, 40))))
                .containsOnlyKeys(Reason.ARCHIVE_RESUMED);
        assertThat(poll(90, measured(0L, 180, 30, "", window(0, 10), window(30, 40), window(80, 90))))
                .containsOnlyKeys(Reason.ARCHIVE_GAP);
    }

    @Test
    void the_gap_of_a_resharding_is_normal_although_slots_have_moved_again_before_the_poll() {
        poll(10, measured(0L, 100, -1, "", window(0, 10)));

        assertThat(poll(40, measured(0L, 130, 35, "", window(0, 10), window(30, 40))))
                .containsOnlyKeys(Reason.ARCHIVE_RESUMED);
    }

    @Test
    void the_gap_of_an_import_is_normal_and_the_next_one_is_not() {
        poll(10, measured(0L, 100, -1, "", window(0, 10)));
        stored = stored.toBuilder()
                .condition(SetCondition.of(ConditionType.SOURCE_LINKED, true, "Any", "", START.plusSeconds(20), 1))
                .build();

        assertThat(poll(40, measured(0L, 130, -1, "", window(0, 10), window(30, 40))))
                .containsOnlyKeys(Reason.ARCHIVE_RESUMED);
        assertThat(poll(90, measured(0L, 180, -1, "", window(0, 10), window(30, 40), window(80, 90))))
                .containsOnlyKeys(Reason.ARCHIVE_GAP);
    }

    @Test
    void the_long_save_of_an_imported_base_is_no_warning_but_an_error_is() {
        poll(10, measured(0L, 100, -1, "", window(0, 10)));
        stored = stored.toBuilder()
                .condition(SetCondition.of(ConditionType.SOURCE_LINKED, true, "Any", "", START.plusSeconds(20), 1))
                .build();

        assertThat(poll(100, measured(90L, 190, -1, "", window(0, 10)))).isEmpty();
        assertThat(condition().reason()).isEqualTo("ArchiveResuming");
        assertThat(poll(110, measured(100L, 200, -1, "no route", window(0, 10))))
                .containsOnlyKeys(Reason.ARCHIVE_FAILING);
    }

    @Test
    void the_gap_of_an_import_is_normal_although_the_cut_over_came_before_the_poll() {
        poll(10, measured(0L, 100, -1, "", window(0, 10)));
        stored = stored.toBuilder()
                .origin(new OriginStatus(OriginKind.CUT_OVER, "old:6379", "", START.plusSeconds(35), null, ""))
                .build();

        assertThat(poll(40, measured(0L, 130, -1, "", window(0, 10), window(30, 40))))
                .containsOnlyKeys(Reason.ARCHIVE_RESUMED);
        assertThat(poll(90, measured(0L, 180, -1, "", window(0, 10), window(30, 40), window(80, 90))))
                .containsOnlyKeys(Reason.ARCHIVE_GAP);
    }

    @Test
    void a_long_slot_migration_is_no_warning_until_the_set_is_at_rest() {
        ArchiveHealth.Poll refused = measured(90L, 200, -1, ArchiveReport.NO_CUT + "not confirmed", window(0, 10));
        for (boolean isProgressing : List.of(true, false)) {
            stored = stored.toBuilder()
                    .condition(SetCondition.of(ConditionType.PROGRESSING, isProgressing, "Any", "", START, 1))
                    .build();

            assertThat(poll(100, refused).containsKey(Reason.ARCHIVE_FAILING)).isEqualTo(!isProgressing);
        }
    }

    @Test
    void waking_up_warns_of_nothing_after_a_short_or_a_long_hibernation() {
        for (long woke : List.of(30L, 3_000L)) {
            stored = RedisReplicaSetStatus.empty();
            poll(10, measured(0L, 100, -1, "", window(0, 10)));
            poll(20, new ArchiveHealth.Poll.Hibernated());

            assertThat(poll(woke, new ArchiveHealth.Poll.Unavailable("it is starting", true)))
                    .isEmpty();
            assertThat(poll(woke + 2, measured(woke - 8, 1, -1, "no master", window(0, 10))))
                    .isEmpty();
            assertThat(poll(woke + 4, measured(woke - 6, 3, -1, "", window(0, 10))))
                    .isEmpty();
            assertThat(poll(woke + 9, measured(0L, 8, -1, "", window(0, 10), window(woke + 5, woke + 9))))
                    .containsOnlyKeys(Reason.ARCHIVE_CURRENT, Reason.ARCHIVE_RESUMED);
        }
    }

    /// Stores the status that follows from a poll, and returns the Events.
    private Map<Reason, String> poll(long second, ArchiveHealth.Poll poll) {
        Instant now = START.plusSeconds(second);
        ArchiveHealth health = ArchiveHealth.of(
                        ArchiveStatus.at(new BackupStore(null, claim), "shop/cache/archive-1"),
                        policy,
                        stored.archive(),
                        poll,
                        now)
                .after(stored);
        Map<Reason, String> events = health.events(stored);
        stored = stored.toBuilder()
                .archive(health.status())
                .condition(health.condition(now, 1))
                .build();
        return events;
    }

    private ArchiveStatus archive() {
        return Objects.requireNonNull(stored.archive());
    }

    private SetCondition condition() {
        return stored.condition(ConditionType.ARCHIVING).orElseThrow();
    }

    private static ArchiveHealth.Poll report(String error, Window... windows) {
        return new ArchiveHealth.Poll.Reported(
                new ArchiveReport(true, List.of(windows), List.of(), error, "", null, List.of()));
    }

    /// The report of an archiver that measures its own lag.
    private static ArchiveHealth.Poll measured(
            @Nullable Long lagSeconds, long upSeconds, long reshardedSecond, String error, Window... windows) {
        var progress = new ArchiveReport.Progress(
                lagSeconds == null ? null : lagSeconds * 1_000,
                upSeconds * 1_000,
                START.plusSeconds(reshardedSecond).toEpochMilli(),
                0);
        return new ArchiveHealth.Poll.Reported(
                new ArchiveReport(true, List.of(windows), List.of(), error, "", progress, List.of()));
    }

    private static Window window(long fromSecond, long toSecond) {
        return new Window(
                START.plusSeconds(fromSecond).toEpochMilli(),
                START.plusSeconds(toSecond).toEpochMilli());
    }
}
