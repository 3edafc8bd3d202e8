package io.redisreplicaset.operator.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.topology.model.HistoryPosition;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class LagGaugeTest {
    private final LagGauge gauge = new LagGauge();

    @Test
    void writes_after_the_replica_was_sampled_do_not_count_as_lag() {
        gauge.recordMasterPosition(new HistoryPosition(1, 1_000), Instant.ofEpochMilli(0));
        gauge.recordMasterPosition(new HistoryPosition(1, 9_000), Instant.ofEpochMilli(500));

        assertThat(gauge.bytesBehind(new HistoryPosition(1, 5_000), Instant.ofEpochMilli(250)))
                .contains(0L);
        assertThat(gauge.bytesBehind(new HistoryPosition(1, 5_000), Instant.ofEpochMilli(750)))
                .contains(4_000L);
    }

    @Test
    void lag_is_unknown_across_epochs_or_before_the_master_is_sampled() {
        gauge.recordMasterPosition(new HistoryPosition(2, 1_000), Instant.ofEpochMilli(100));

        assertThat(gauge.bytesBehind(new HistoryPosition(1, 500), Instant.ofEpochMilli(200)))
                .isEmpty();
        assertThat(gauge.bytesBehind(new HistoryPosition(2, 500), Instant.ofEpochMilli(50)))
                .isEmpty();
    }
}
