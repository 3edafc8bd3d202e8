package io.redisreplicaset.operator.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.api.ArchivePolicy;
import io.redisreplicaset.operator.api.ArchiveStatus;
import io.redisreplicaset.operator.api.BackupStore;
import io.redisreplicaset.operator.api.ConditionType;
import io.redisreplicaset.operator.api.Reason;
import io.redisreplicaset.operator.api.RedisReplicaSetStatus;
import io.redisreplicaset.operator.api.SetCondition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class ArchiveHealthTest {
    private static final Instant START = Instant.parse("2026-12-30T10:00:00Z");
    private static final ArchivePolicy DEFAULTS = new ArchivePolicy(null, null);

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
                new ArchiveReport(true, List.of(window(0, 10)), List.of(), "", "denied"));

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

    /// Stores the status that follows from a poll, and returns the Events.
    private Map<Reason, String> poll(long second, ArchiveHealth.Poll poll) {
        Instant now = START.plusSeconds(second);
        ArchiveHealth health = ArchiveHealth.of(
                ArchiveStatus.at(new BackupStore(null, claim), "shop/cache/archive-1"),
                DEFAULTS,
                stored.archive(),
                poll,
                now);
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
        return new ArchiveHealth.Poll.Reported(new ArchiveReport(true, List.of(windows), List.of(), error, ""));
    }

    private static Window window(long fromSecond, long toSecond) {
        return new Window(
                START.plusSeconds(fromSecond).toEpochMilli(),
                START.plusSeconds(toSecond).toEpochMilli());
    }
}
