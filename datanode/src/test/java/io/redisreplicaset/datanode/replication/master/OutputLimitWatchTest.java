package io.redisreplicaset.datanode.replication.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.replication.master.OutputLimitWatch.Limits;
import org.junit.jupiter.api.Test;

final class OutputLimitWatchTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Limits LIMITS = new Limits(1000, 100, 60 * SECOND, 10);

    private final OutputLimitWatch watch = new OutputLimitWatch();

    @Test
    void the_hard_limit_triggers_immediately() {
        assertThat(watch.isExceeded(1000, LIMITS, 0)).isFalse();
        assertThat(watch.isExceeded(1001, LIMITS, 0)).isTrue();
    }

    @Test
    void the_soft_limit_triggers_after_its_duration() {
        assertThat(watch.isExceeded(101, LIMITS, 0)).isFalse();
        assertThat(watch.isExceeded(101, LIMITS, 60 * SECOND)).isFalse();
        assertThat(watch.isExceeded(101, LIMITS, 60 * SECOND + 1)).isTrue();
    }

    @Test
    void catching_up_resets_the_soft_limit_timer() {
        assertThat(watch.isExceeded(101, LIMITS, 0)).isFalse();
        assertThat(watch.isExceeded(100, LIMITS, 59 * SECOND)).isFalse();
        assertThat(watch.isExceeded(101, LIMITS, 61 * SECOND)).isFalse();
        assertThat(watch.isExceeded(101, LIMITS, 121 * SECOND)).isFalse();
        assertThat(watch.isExceeded(101, LIMITS, 121 * SECOND + 1)).isTrue();
    }

    @Test
    void an_output_buffer_limit_of_zero_means_unlimited() {
        Limits none = new Limits(0, 0, 0, 10);
        assertThat(watch.isExceeded(Long.MAX_VALUE, none, 0)).isFalse();
        assertThat(watch.isExceeded(Long.MAX_VALUE, none, Long.MAX_VALUE)).isFalse();
    }

    @Test
    void a_limit_below_the_backlog_size_is_raised_to_it() {
        Limits low = new Limits(1000, 100, 0, 5000);
        assertThat(watch.isExceeded(5000, low, 0)).isFalse();
        assertThat(watch.isExceeded(5001, low, 0)).isTrue();
    }
}
