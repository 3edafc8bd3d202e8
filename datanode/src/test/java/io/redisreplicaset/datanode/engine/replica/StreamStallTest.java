package io.redisreplicaset.datanode.engine.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class StreamStallTest {
    private static final long MILLI = 1_000_000;

    private final StreamStall stall = new StreamStall(1000 * MILLI);

    @Test
    void a_replication_stall_is_timed_from_its_first_cause_and_reports_its_latest_cause() {
        stall.held("CLIENT PAUSE", 1000 * MILLI);
        stall.held("a script is running", 2000 * MILLI);

        assertThat(stall.millis(4000 * MILLI)).isEqualTo(3000);
        assertThat(stall.reason(4000 * MILLI)).isEqualTo("a script is running");
        stall.clear();
        assertThat(stall.millis(4000 * MILLI)).isZero();
        assertThat(stall.reason(4000 * MILLI)).isEmpty();
    }

    @Test
    void a_lagging_replica_counts_as_stalled_only_if_the_lag_outlasts_one_heartbeat() {
        stall.upstreamReported(true, 0);
        assertThat(stall.millis(200 * MILLI)).isZero();

        stall.upstreamReported(true, 250 * MILLI);
        stall.upstreamReported(true, 500 * MILLI);
        assertThat(stall.millis(600 * MILLI)).isEqualTo(500);
        assertThat(stall.reason(600 * MILLI)).isEqualTo(StreamStall.NOTHING_ARRIVES);

        stall.upstreamReported(false, 750 * MILLI);
        assertThat(stall.millis(750 * MILLI)).isZero();
    }

    @Test
    void a_dead_upstream_is_not_reported_as_a_stall() {
        stall.upstreamReported(true, 0);
        stall.upstreamReported(true, 250 * MILLI);

        assertThat(stall.millis(2000 * MILLI)).isZero();
        stall.upstreamReported(true, 9000 * MILLI);
        assertThat(stall.millis(9000 * MILLI)).isZero();
    }
}
