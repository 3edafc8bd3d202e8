package io.redisreplicaset.datanode.engine.port;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BusyLimitsTest {
    private static final BusyLimits LIMITS = new BusyLimits(30_000, 2000);

    @ParameterizedTest
    @CsvSource({
        "29999, false, false, false, 0,",
        "30000, false, false, false, 0, TIMEOUT",
        "1000, false, true, false, 0, FENCED",
        "9000, false, false, false, 4999,",
        "9000, false, false, false, 5000, STALL",
        "59999, true, true, false, 9000,",
        "1000, true, true, true, 0, REPLACED",
        "60000, true, false, false, 0, NO_SUCCESSOR"
    })
    void the_kill_reason_of_a_script_depends_on_run_time_writes_and_node_state(
            long ranMillis,
            boolean hasWritten,
            boolean isFenced,
            boolean isReplaced,
            long stalledMillis,
            BusyLimits.@Nullable Kill expected) {
        var standing = new BusyLimits.MemberState(isFenced, isReplaced, stalledMillis);

        assertThat(LIMITS.killReason(ranMillis, hasWritten, standing)).isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void the_busy_timeout_is_never_below_the_detection_timeout() {
        assertThat(new BusyLimits(1000, 6000).busyMillis()).isEqualTo(6000);
    }

    @Test
    void a_script_that_has_written_is_killed_no_sooner_than_ten_seconds_after_the_busy_timeout() {
        BusyLimits limits = new BusyLimits(1000, 400);
        var serving = new BusyLimits.MemberState(false, false, 0);

        assertThat(limits.killReason(10_999, true, serving)).isEmpty();
        assertThat(limits.killReason(11_000, true, serving)).contains(BusyLimits.Kill.NO_SUCCESSOR);
    }

    @Test
    void a_killed_script_is_blamed_for_the_busy_timeout_only_if_its_own_run_time_was_long() {
        assertThat(LIMITS.causedTimeout(BusyLimits.Kill.TIMEOUT, 30_000)).isTrue();
        assertThat(LIMITS.causedTimeout(BusyLimits.Kill.TIMEOUT, 1)).isFalse();
        assertThat(LIMITS.causedTimeout(BusyLimits.Kill.STALL, 1000)).isFalse();
        assertThat(LIMITS.causedTimeout(BusyLimits.Kill.FENCED, 29_000)).isFalse();
    }
}
