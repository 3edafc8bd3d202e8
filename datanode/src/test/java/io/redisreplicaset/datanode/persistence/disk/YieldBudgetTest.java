package io.redisreplicaset.datanode.persistence.disk;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class YieldBudgetTest {
    private static final int STRIDES = 10_000;
    private static final long STRIDE_NANOS = 50_000;

    private final YieldBudget budget = new YieldBudget(0);
    private long nowNanos;

    /// @return how many times the simulated snapshot job yielded the CPU
    private int runJob(long nanosOfOthers) {
        int given = 0;
        for (int stride = 0; stride < STRIDES; stride++) {
            nowNanos += STRIDE_NANOS;
            if (budget.mayYield(nowNanos)) {
                nowNanos += nanosOfOthers;
                budget.yielded(nowNanos);
                given++;
            }
        }
        return given;
    }

    @Test
    void a_snapshot_job_yields_the_cpu_at_every_chance_while_the_cpu_is_uncontended() {
        assertThat(runJob(100_000)).isEqualTo(STRIDES);
    }

    @Test
    void a_snapshot_job_gets_a_quarter_of_a_contended_cpu() {
        runJob(0);
        long began = nowNanos;

        runJob(3_000_000);

        assertThat((double) STRIDES * STRIDE_NANOS / (nowNanos - began)).isBetween(0.24, 0.26);
    }
}
