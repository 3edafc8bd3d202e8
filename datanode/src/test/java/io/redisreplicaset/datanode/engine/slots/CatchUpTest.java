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
    void probes_repeat_until_one_is_fast() {
        assertThat(isCompleteAfterProbe(SLOW_NANOS, 100)).isFalse();
        assertThat(isCompleteAfterProbe(CatchUp.FAST_PROBE_NANOS, 100)).isTrue();
    }

    @Test
    void slots_without_writes_need_one_probe() {
        assertThat(isCompleteAfterProbe(SLOW_NANOS, 0)).isTrue();
    }

    @Test
    void probing_stops_if_it_would_get_writes_throttled() {
        long changeBytes = SlotExport.CAUGHT_UP_BYTES + 1;
        assertThat(isCompleteAfterProbe(SLOW_NANOS, changeBytes)).isTrue();
    }

    @Test
    void a_target_that_is_always_slow_still_gets_the_slots() {
        for (int probe = 1; probe < CatchUp.MAX_PROBES; probe++) {
            assertThat(isCompleteAfterProbe(SLOW_NANOS, 100)).isFalse();
        }
        assertThat(isCompleteAfterProbe(SLOW_NANOS, 100)).isTrue();
    }
}
