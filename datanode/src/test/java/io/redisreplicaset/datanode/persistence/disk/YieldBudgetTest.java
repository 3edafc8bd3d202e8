package io.redisreplicaset.datanode.persistence.disk;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class YieldBudgetTest {
    private static final int STRIDES = 10_000;
    private static final long STRIDE_NANOS = 50_000;

    private final YieldBudget courtesy = new YieldBudget(0);
    private long nowNanos;

    /// @return how many times the simulated snapshot job yielded the CPU
    private int walk(long nanosOfOthers) {
        int given = 0;
        for (int stride = 0; stride < STRIDES; stride++) {
            nowNanos += STRIDE_NANOS;
            if (courtesy.mayYield(nowNanos)) {
                nowNanos += nanosOfOthers;
                courtesy.yielded(nowNanos);
                given++;
            }
        }
        return given;
    }

    @Test
    void a_walk_always_gives_way_to_short_work() {
        assertThat(walk(100_000)).isEqualTo(STRIDES);
    }

    @Test
    void a_walk_keeps_a_quarter_of_a_processor_that_is_always_wanted_however_calm_it_was_before() {
        walk(0);
        long began = nowNanos;

        walk(3_000_000);

        assertThat((double) STRIDES * STRIDE_NANOS / (nowNanos - began)).isBetween(0.24, 0.26);
    }
}
