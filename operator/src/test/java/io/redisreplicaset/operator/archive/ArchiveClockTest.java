package io.redisreplicaset.operator.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ArchiveClockTest {
    private static final long HOUR = 3_600_000;

    private final ArchiveClock clock = new ArchiveClock();
    private long trueMillis = 1_000 * HOUR;

    @ParameterizedTest
    @ValueSource(longs = {-HOUR, HOUR})
    void a_lasting_jump_of_the_master_ends_the_window_and_is_then_subtracted(long jump) {
        connect();
        assertThat(run(1, 0, 0)).hasValue(trueMillis);

        assertThat(run(4, jump, 0)).isEmpty();
        assertThat(run(4, jump, 0)).hasValue(trueMillis);
        assertThat(clock.warning(now(0))).contains("3600 s");
        assertThat(run(1, 0, 0)).hasValue(trueMillis);
        assertThat(run(300, 0, 0)).hasValue(trueMillis);
        assertThat(clock.warning(now(0))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {-HOUR, HOUR})
    void a_correction_of_both_clocks_is_accepted_after_two_minutes(long correction) {
        connect();
        run(1, 0, 0);

        assertThat(run(119, correction, correction)).isEmpty();
        assertThat(run(2, correction, correction)).hasValue(trueMillis + correction);
    }

    @Test
    void a_doubt_ends_although_the_clocks_differ_by_about_the_tolerance() {
        connect();
        run(1, 1_500, 0);

        connect();
        for (int i = 0; i < 65; i++) {
            run(1, -1_990, 0);
            run(1, -2_010, 0);
        }

        assertThat(run(1, -1_990, 0)).hasValue(trueMillis - 1_990);
    }

    @Test
    void notices_that_waited_behind_a_backlog_are_no_jump() {
        connect();
        long sentMillis = trueMillis;
        trueMillis += 60_000;

        assertThat(clock.ofNotice(sentMillis, now(0))).hasValue(sentMillis);
        assertThat(clock.ofNotice(sentMillis + 100, now(0))).hasValue(sentMillis + 100);
        assertThat(run(1, 0, 0)).hasValue(trueMillis);
        assertThat(clock.warning(now(0))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {-30, 30})
    void a_master_that_drifts_is_followed(long millisPerMinute) {
        for (long minute = 0; minute < 1_000; minute++) {
            trueMillis += 60_000;
            connect();

            assertThat(run(1, minute * millisPerMinute, 0)).hasValue(trueMillis + minute * millisPerMinute);
        }
    }

    @Test
    void a_record_from_before_the_last_label_or_from_the_future_gets_no_label() {
        clock.continueAfter(trueMillis - HOUR);

        assertThat(clock.ofRecord(trueMillis - 2 * HOUR, now(0))).isEmpty();
        assertThat(clock.ofRecord(trueMillis + HOUR, now(0))).isEmpty();
        assertThat(clock.ofRecord(trueMillis - 1_000, now(0))).hasValue(trueMillis - 1_000);
    }

    private void connect() {
        clock.connecting(now(0));
    }

    /// Sends a notice each second, and returns the label of the last.
    private OptionalLong run(int seconds, long masterError, long archiverError) {
        OptionalLong label = OptionalLong.empty();
        for (int i = 0; i < seconds; i++) {
            trueMillis += 1_000;
            label = clock.ofNotice(trueMillis + masterError, now(archiverError));
        }
        return label;
    }

    private ArchiveClock.Now now(long error) {
        return new ArchiveClock.Now(trueMillis + error, trueMillis - 2_000 * HOUR);
    }
}
