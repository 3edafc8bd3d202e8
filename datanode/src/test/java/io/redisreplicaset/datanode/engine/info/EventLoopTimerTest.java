package io.redisreplicaset.datanode.engine.info;
import io.redisreplicaset.datanode.engine.port.Clock;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.stats.NodeStats;
import org.junit.jupiter.api.Test;

final class EventLoopTimerTest {
    private static final long MILLI = 1_000_000;

    private long now;
    private long waited;
    private final NodeStats stats = new NodeStats();
    private final EventLoopTimer timer = new EventLoopTimer(
            new Clock() {
                @Override
                public long unixMillis() {
                    return 0;
                }

                @Override
                public long nanos() {
                    return now;
                }

                @Override
                public long processorWaitNanos() {
                    return waited;
                }
            },
            stats);

    private void pass(long millis, long ofThemWaiting) {
        now += millis * MILLI;
        waited += ofThemWaiting * MILLI;
    }

    @Test
    void a_turn_lasts_from_its_first_request_less_the_wait_for_a_processor() {
        timer.begin();
        pass(30, 25);
        timer.begin();
        pass(2, 0);
        timer.end();

        assertThat(stats.longestIterationNanos).isEqualTo(7 * MILLI);
    }

    @Test
    void the_longest_stays_whatever_happens_between_turns() {
        for (long millis : new long[] {3, 9, 4}) {
            pass(100, 50);
            timer.begin();
            pass(millis, 0);
            timer.end();
        }

        assertThat(stats.longestIterationNanos).isEqualTo(9 * MILLI);
    }
}
