package io.redisreplicaset.datanode.engine.slots;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// When the source stops probing and may hold writes.
final class CatchUpTest {
    private static final long SLOW_NANOS = CatchUp.FAST_PROBE_NANOS + 1;

    private final CatchUp catchUp = new CatchUp();
    private long nowNanos;

    private boolean isCompleteAfterProbe(long nanos, long changeBytes) {
        catchUp.onProbeSent(nowNanos);
        assertThat(catchUp.isComplete()).isFalse();
        nowNanos += nanos;
        catchUp.onProbeAnswered(changeBytes, nowNanos);
        return catchUp.isComplete();
    }

    @Test
    void catch_up_completes_only_after_a_fast_round_trip_to_the_target() {
        assertThat(isCompleteAfterProbe(SLOW_NANOS, 100)).isFalse();
        assertThat(isCompleteAfterProbe(CatchUp.FAST_PROBE_NANOS, 100)).isTrue();
    }

    @Test
    void catch_up_completes_after_one_round_trip_if_there_were_no_writes() {
        assertThat(isCompleteAfterProbe(SLOW_NANOS, 0)).isTrue();
    }

    @Test
    void catch_up_ends_early_when_pending_changes_would_throttle_writes() {
        long changeBytes = SlotExport.CAUGHT_UP_BYTES + 1;
        assertThat(isCompleteAfterProbe(SLOW_NANOS, changeBytes)).isTrue();
    }

    @Test
    void catch_up_with_a_slow_target_ends_after_the_maximum_number_of_round_trips() {
        for (int probe = 1; probe < CatchUp.MAX_PROBES; probe++) {
            assertThat(isCompleteAfterProbe(SLOW_NANOS, 100)).isFalse();
        }
        assertThat(isCompleteAfterProbe(SLOW_NANOS, 100)).isTrue();
    }
}
