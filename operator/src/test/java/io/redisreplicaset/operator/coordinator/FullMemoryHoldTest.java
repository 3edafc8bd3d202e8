package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.resource.ObservedNodeBuilder;
import io.redisreplicaset.operator.resource.ViewFixture;
import org.junit.jupiter.api.Test;

final class FullMemoryHoldTest {
    private FullMemoryHold hold = FullMemoryHold.NONE;

    @Test
    void a_master_that_hovers_at_maxmemory_stays_full_until_five_quiet_minutes_have_passed() {
        assertThat(isFullAt(0, master(79))).isFalse();
        assertThat(isFullAt(1, master(80).full())).isTrue();
        assertThat(isFullAt(199, master(79))).isTrue();
        assertThat(isFullAt(200, master(80).full())).isTrue();
        assertThat(isFullAt(499, master(79))).isTrue();
        assertThat(isFullAt(500, master(79))).isFalse();
    }

    @Test
    void freeing_a_tenth_shortens_the_hold_and_growth_does_not_bring_it_back() {
        assertThat(isFullAt(0, master(80).full())).isTrue();
        assertThat(isFullAt(29, master(70))).isTrue();
        assertThat(isFullAt(30, master(70))).isFalse();
        assertThat(isFullAt(31, master(79))).isFalse();
    }

    @Test
    void a_higher_maxmemory_ends_the_hold_at_once() {
        assertThat(isFullAt(0, master(80).full())).isTrue();
        assertThat(isFullAt(
                        1, ObservedNodeBuilder.master(0).withMemory(120, 0, 304).using(80)))
                .isFalse();
    }

    @Test
    void a_replica_starts_no_hold() {
        assertThat(isFullAt(
                        0,
                        ObservedNodeBuilder.replica(0)
                                .withMemory(80, 0, 256)
                                .using(80)
                                .full()))
                .isTrue();
        assertThat(isFullAt(1, master(79))).isFalse();
    }

    private static ObservedNodeBuilder master(long usedMib) {
        return ObservedNodeBuilder.master(0).withMemory(80, 0, 256).using(usedMib);
    }

    private boolean isFullAt(long seconds, ObservedNodeBuilder node) {
        hold = hold.next(node.status(), ViewFixture.NOW.plusSeconds(seconds));
        return hold.applyTo(node.status()).memory().isFull();
    }
}
