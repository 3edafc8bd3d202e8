package io.redisreplicaset.datanode.slots;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SlotHoldingsTest {
    private static final String BEFORE = "0-99:0:1.0:0.0.0.0,100-16383:1:1.0:0.0.0.0";
    private static final String AFTER = "0-99:0:1.0:0.0.0.0,100-199:0:1.1:1.1.1.1,200-16383:1:1.0:0.0.0.0";

    private final SlotHoldings before = of("0 1 1 0 " + BEFORE + " - - -");
    private final SlotHoldings after = of("0 1 1 0 " + AFTER + " - - -");

    private static SlotHoldings of(String record) {
        return SlotHoldings.of(SlotRecord.parse(record));
    }

    @Test
    void gaining_slots_requires_a_new_save_but_losing_slots_does_not() {
        assertThat(before.covers(after)).isFalse();
        assertThat(after.covers(before)).isTrue();
    }

    @Test
    void imported_slots_awaiting_handover_require_a_new_save_only_if_slot_ownership_is_frozen() {
        String ready = BEFORE + " - READY 1.1.1.1:0:1.1:100-199";

        assertThat(before.covers(of("0 1 1 0 " + ready))).isTrue();
        assertThat(before.covers(of("0 2 1 1 " + ready))).isFalse();
    }

    @Test
    void the_digest_is_stable_across_releases() {
        assertThat(after.digest()).isEqualTo(587447197646169491L);
    }
}
