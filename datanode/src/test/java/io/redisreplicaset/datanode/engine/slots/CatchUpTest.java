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
    void a_slot_migration_counts_as_caught_up_only_after_a_fast_round_trip_to_the_target() {
        assertThat(isCompleteAfterProbe(SLOW_NANOS, 100)).isFalse();
        assertThat(isCompleteAfterProbe(CatchUp.FAST_PROBE_NANOS, 100)).isTrue();
    }

    @Test
    void a_slot_migration_without_writes_counts_as_caught_up_after_one_round_trip() {
        assertThat(isCompleteAfterProbe(SLOW_NANOS, 0)).isTrue();
    }

    @Test
    void a_slot_migration_ends_its_catch_up_phase_early_if_too_many_changes_are_pending() {
        long changeBytes = SlotExport.CAUGHT_UP_BYTES + 1;
        assertThat(isCompleteAfterProbe(SLOW_NANOS, changeBytes)).isTrue();
    }

    @Test
    void a_slot_migration_to_a_slow_target_ends_its_catch_up_phase_at_the_round_trip_limit() {
        for (int probe = 1; probe < CatchUp.MAX_PROBES; probe++) {
            assertThat(isCompleteAfterProbe(SLOW_NANOS, 100)).isFalse();
        }
        assertThat(isCompleteAfterProbe(SLOW_NANOS, 100)).isTrue();
    }
}
