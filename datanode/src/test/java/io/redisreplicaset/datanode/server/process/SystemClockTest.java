package io.redisreplicaset.datanode.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.linux.ThreadUsage.Reading;
import org.junit.jupiter.api.Test;

final class SystemClockTest {
    private final Reading first = new Reading(100, 50, 7);

    @Test
    void a_thread_that_never_slept_has_waited_for_the_host_too() {
        assertThat(SystemClock.waitBetween(first, new Reading(103, 52, 7), 20)).isEqualTo(17);
    }

    @Test
    void sleep_is_no_wait_for_a_processor() {
        assertThat(SystemClock.waitBetween(first, new Reading(103, 52, 8), 20)).isEqualTo(2);
    }
}
