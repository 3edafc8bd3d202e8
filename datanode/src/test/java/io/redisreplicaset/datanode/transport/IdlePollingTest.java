package io.redisreplicaset.datanode.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.engine.port.Clock;
import org.junit.jupiter.api.Test;

final class IdlePollingTest {
    private static final long NO_TIMER = 100_000_000;
    private static final long NANOS_PER_POLL = 1000;

    private final Clock clock = new Clock() {
        @Override
        public long unixMillis() {
            return 0;
        }

        @Override
        public long nanos() {
            return polls * NANOS_PER_POLL;
        }
    };
    private final IdlePolling polling = new IdlePolling(clock, this::poll, _ -> pause());

    private int ready;
    private int arrivalsPerPause;
    private int polls;
    private int pauses;

    private int poll() {
        polls++;
        int events = ready;
        ready = 0;
        return events;
    }

    private void pause() {
        pauses++;
        ready += arrivalsPerPause;
    }

    private void runIdle(int times) {
        for (int i = 0; i < times; i++) {
            polling.run(NO_TIMER, true);
        }
    }

    @Test
    void the_event_loop_does_not_pause_when_a_request_is_already_waiting() {
        ready = 1;

        assertThat(polling.run(NO_TIMER, true)).isTrue();
        assertThat(pauses).isZero();
    }

    @Test
    void the_event_loop_keeps_pausing_briefly_while_each_pause_collects_several_requests() {
        arrivalsPerPause = 2;

        runIdle(1000);

        assertThat(pauses).isEqualTo(1000);
    }

    @Test
    void the_event_loop_rarely_pauses_if_each_pause_collects_only_one_request() {
        arrivalsPerPause = 1;

        runIdle(1000);

        assertThat(pauses).isLessThan(30);
    }

    @Test
    void a_lightly_loaded_loop_usually_sleeps_without_polling() {
        runIdle(10_000);

        assertThat(polls).isLessThan(5000);
    }

    @Test
    void with_pauses_disabled_the_event_loop_busy_polls_for_a_limited_time() {
        assertThat(polling.run(NO_TIMER, false)).isFalse();

        assertThat(pauses).isZero();
        assertThat(clock.nanos()).isEqualTo(IdlePolling.BUSY_POLL_NANOS);
    }

    @Test
    void never_polls_or_pauses_past_the_next_timer() {
        polling.run(IdlePolling.BUSY_POLL_NANOS - 1, true);
        assertThat(polls).isZero();

        polling.run(IdlePolling.PAUSE_NANOS + IdlePolling.TIMER_SLACK_NANOS - 1, true);
        assertThat(pauses).isZero();
    }
}
