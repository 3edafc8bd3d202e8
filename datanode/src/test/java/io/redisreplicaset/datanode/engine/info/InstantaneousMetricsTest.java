package io.redisreplicaset.datanode.engine.info;

import static org.assertj.core.api.Assertions.assertThat;

final class InstantaneousMetricsTest {
    @Test
    void ten_gigabytes_between_two_samples_do_not_overflow() {
        NodeStats stats = new NodeStats();
        InstantaneousMetrics metrics = new InstantaneousMetrics(stats);
        metrics.sample(0);

        stats.netInputBytes = 10L << 30;
        metrics.sample(10_000_000_000L);

        assertThat(metrics.inputKilobytesPerSecond()).isEqualTo("1048576.00");
    }
}
