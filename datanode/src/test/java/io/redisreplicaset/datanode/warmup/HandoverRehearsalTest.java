package io.redisreplicaset.datanode.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.slots.SlotSet;
import org.junit.jupiter.api.Test;

/// The rehearsal links only the steps that it reaches.
final class HandoverRehearsalTest {
    @Test
    void the_simulated_slot_migration_used_for_jit_warm_up_completes() {
        assertThat(HandoverRehearsal.run()).hasSize(2).allSatisfy(record -> {
            assertThat(record.owners().slotsOf(1)).isEqualTo(SlotSet.of(100, 199));
            assertThat(record.pending()).isEmpty();
        });
    }
}
