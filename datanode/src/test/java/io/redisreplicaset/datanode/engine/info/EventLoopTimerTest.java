package io.redisreplicaset.datanode.engine.info;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.engine.port.Clock;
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

    private void pass(long millis, long waitingMillis) {
        now += millis * MILLI;
        waited += waitingMillis * MILLI;
    }

    @Test
    void event_loop_latency_is_measured_from_the_first_request_and_excludes_cpu_wait() {
        timer.begin();
        pass(30, 25);
        timer.begin();
        pass(2, 0);
        timer.end();

        assertThat(stats.longestIterationNanos).isEqualTo(7 * MILLI);
    }

    @Test
    void the_longest_iteration_metric_excludes_idle_time_between_iterations() {
        for (long millis : new long[] {3, 9, 4}) {
            pass(100, 50);
            timer.begin();
            pass(millis, 0);
            timer.end();
        }

        assertThat(stats.longestIterationNanos).isEqualTo(9 * MILLI);
    }
}
