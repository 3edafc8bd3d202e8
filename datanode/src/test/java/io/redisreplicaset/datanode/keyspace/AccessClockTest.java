package io.redisreplicaset.datanode.keyspace;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class AccessClockTest {
    private static final long NOW = 1_700_000_000_000L;

    private final AccessClock clock = new AccessClock(new SplittableRandom(1));

    @Test
    void reports_the_idle_time_of_a_key() {
        clock.now(NOW);
        int noted = clock.used(clock.ofNewKey());
        clock.now(NOW + 90_500);

        assertThat(clock.idleSeconds(noted)).isEqualTo(90);
        assertThat(clock.idleSeconds(clock.used(noted))).isZero();
    }

    @Test
    void idle_time_is_correct_when_the_24_bit_lru_clock_wraps() {
        clock.now(((1L << 24) - 10) * 1000);
        int noted = clock.ofNewKey();
        clock.now(((1L << 24) + 20) * 1000);

        assertThat(clock.idleSeconds(noted)).isEqualTo(30);
    }

    /// Expected values come from the LFU table in redis.conf: with `lfu-log-factor 10`, the counter is about 18
    /// after 1,000 hits and about 142 after 100,000.
    @Test
    void the_lfu_counter_grows_logarithmically() {
        clock.configure(true, 10, 1);
        clock.now(NOW);
        int noted = clock.ofNewKey();
        assertThat(clock.frequency(noted)).isEqualTo(5);
        for (int i = 0; i < 1_000; i++) {
            noted = clock.used(noted);
        }
        assertThat(clock.frequency(noted)).isBetween(12, 26);
        for (int i = 1_000; i < 100_000; i++) {
            noted = clock.used(noted);
        }
        assertThat(clock.frequency(noted)).isBetween(125, 160);
    }

    @Test
    void the_lfu_counter_drops_by_one_per_decay_period() {
        clock.configure(true, 0, 2);
        clock.now(NOW);
        int noted = clock.ofNewKey();
        for (int i = 0; i < 300; i++) {
            noted = clock.used(noted);
        }
        assertThat(clock.frequency(noted)).isEqualTo(255);
        clock.now(NOW + 20 * 60_000);
        assertThat(clock.frequency(noted)).isEqualTo(245);
        clock.configure(true, 0, 0);
        assertThat(clock.frequency(noted)).isEqualTo(255);
    }
}
