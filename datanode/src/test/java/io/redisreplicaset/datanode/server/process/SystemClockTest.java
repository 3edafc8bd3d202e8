package io.redisreplicaset.datanode.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.linux.ThreadUsage.Reading;
import org.junit.jupiter.api.Test;

final class SystemClockTest {
    private final Reading first = new Reading(100, 50, 7);

    @Test
    void all_off_cpu_time_counts_as_cpu_wait_if_the_thread_never_slept() {
        assertThat(SystemClock.waitBetween(first, new Reading(103, 52, 7), 20)).isEqualTo(17);
    }

    @Test
    void sleep_does_not_count_as_cpu_wait() {
        assertThat(SystemClock.waitBetween(first, new Reading(103, 52, 8), 20)).isEqualTo(2);
    }
}
