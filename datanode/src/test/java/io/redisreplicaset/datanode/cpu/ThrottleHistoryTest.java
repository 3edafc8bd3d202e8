package io.redisreplicaset.datanode.cpu;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ThrottleHistoryTest {
    private final ThrottleHistory history = new ThrottleHistory();

    private void add(int seconds, boolean wasThrottled) {
        for (int i = 0; i < seconds; i++) {
            history.addSecond(wasThrottled);
        }
    }

    @Test
    void the_limit_is_too_low_after_twenty_throttled_seconds_within_a_minute() {
        add(19, true);
        add(40, false);
        assertThat(history.isLimitTooLow()).isFalse();

        add(1, true);
        assertThat(history.isLimitTooLow()).isTrue();
    }

    @Test
    void throttling_before_the_last_minute_does_not_count() {
        add(19, true);
        add(41, false);
        add(19, true);

        assertThat(history.isLimitTooLow()).isFalse();
    }

    @Test
    void the_limit_stays_too_low_until_only_five_throttled_seconds_are_left() {
        add(60, true);
        add(54, false);
        assertThat(history.isLimitTooLow()).isTrue();

        add(1, false);
        assertThat(history.isLimitTooLow()).isFalse();
    }

    @Test
    void a_cleared_history_starts_counting_anew() {
        add(60, true);

        history.clear();
        assertThat(history.isLimitTooLow()).isFalse();

        add(19, true);
        assertThat(history.isLimitTooLow()).isFalse();
    }
}
