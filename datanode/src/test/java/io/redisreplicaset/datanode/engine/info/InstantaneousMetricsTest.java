package io.redisreplicaset.datanode.engine.info;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.command.stats.NodeStats;
import org.junit.jupiter.api.Test;

final class InstantaneousMetricsTest {
    private static final long MILLI = 1_000_000;

    private final NodeStats stats = new NodeStats();
    private final InstantaneousMetrics rates = new InstantaneousMetrics(stats);

    @Test
    void rates_are_zero_until_there_are_two_samples() {
        assertThat(rates.commandsPerSecond()).isZero();
        stats.commandsProcessed = 100;
        rates.sample(0);
        assertThat(rates.commandsPerSecond()).isZero();
    }

    @Test
    void rates_do_not_overflow_at_ten_gigabytes_between_samples() {
        rates.sample(0);
        stats.netInputBytes = 10L << 30;
        rates.sample(10_000 * MILLI);

        assertThat(rates.inputKilobytesPerSecond()).isEqualTo("1048576.00");
    }

    @Test
    void rates_are_computed_from_the_difference_between_samples() {
        rates.sample(0);
        stats.commandsProcessed = 50;
        stats.netInputBytes = 2048;
        stats.netOutputBytes = 512;
        rates.sample(500 * MILLI);

        assertThat(rates.commandsPerSecond()).isEqualTo(100);
        assertThat(rates.inputKilobytesPerSecond()).isEqualTo("4.00");
        assertThat(rates.outputKilobytesPerSecond()).isEqualTo("1.00");
    }

    @Test
    void rates_cover_only_recent_samples() {
        stats.commandsProcessed = 0;
        for (int i = 0; i < 100; i++) {
            rates.sample(i * 100L * MILLI);
            // 1,000 commands per 100 ms at first, then 10.
            stats.commandsProcessed += i < 50 ? 1000 : 10;
        }

        assertThat(rates.commandsPerSecond()).isEqualTo(100);
    }

    @Test
    void rates_are_not_negative_after_a_stats_reset() {
        stats.commandsProcessed = 1000;
        rates.sample(0);
        stats.reset();
        rates.sample(100 * MILLI);

        assertThat(rates.commandsPerSecond()).isZero();
    }

    @Test
    void rates_are_zero_if_no_time_passed_between_samples() {
        rates.sample(5);
        stats.commandsProcessed = 10;
        rates.sample(5);

        assertThat(rates.commandsPerSecond()).isZero();
    }
}
