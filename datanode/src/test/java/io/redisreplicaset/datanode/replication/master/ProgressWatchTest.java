package io.redisreplicaset.datanode.replication.master;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProgressWatchTest {
    private static final long SECOND = 1_000_000_000L;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "frozen, 0, false, 0, 4",
        "a trickle, 100000, false, 0, 4",
        "a slow link, 400000, false, 0, 100",
        "idle, 0, true, 0, 100",
        "a load that never ends, 0, false, 60, 64"
    })
    void writers_wait_only_while_a_replica_makes_progress(
            String name, long bytesPerSecond, boolean isCaughtUp, long graceSeconds, long expectedSeconds) {
        ProgressWatch watch = new ProgressWatch(0);
        long seconds = 0;
        while (seconds < 100
                && watch.update(seconds * bytesPerSecond, isCaughtUp, graceSeconds * SECOND, seconds * SECOND)) {
            seconds++;
        }

        assertThat(seconds).isEqualTo(expectedSeconds);
    }

    @Test
    void a_slow_replica_makes_progress_often_enough_to_restart_the_timer_of_its_soft_limit() {
        ProgressWatch watch = new ProgressWatch(0);
        OutputLimitWatch outputLimit = new OutputLimitWatch();
        var limits = new OutputLimitWatch.Limits(256 << 20, 64 << 20, 60 * SECOND, 1 << 20);
        for (long seconds = 0; seconds < 2000; seconds++) {
            long now = seconds * SECOND;
            boolean isProgressing = watch.update(seconds * 200_000, false, 0, now);

            assertThat(outputLimit.isExceeded(seconds * 50_000, isProgressing ? limits.withoutSoft() : limits, now))
                    .as("after %d s", seconds)
                    .isFalse();
        }
    }
}
