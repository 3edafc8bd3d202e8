package io.redisreplicaset.operator.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.operator.resource.ObservedNodeBuilder;
import io.redisreplicaset.operator.resource.ViewFixture;
import org.junit.jupiter.api.Test;

final class FullMemoryHoldTest {
    private FullMemoryHold hold = FullMemoryHold.NONE;

    @Test
    void a_master_near_maxmemory_is_reported_full_until_five_minutes_after_it_was_last_full() {
        assertThat(isFullAt(0, master(79))).isFalse();
        assertThat(isFullAt(1, master(80).full())).isTrue();
        assertThat(isFullAt(199, master(79))).isTrue();
        assertThat(isFullAt(200, master(80).full())).isTrue();
        assertThat(isFullAt(499, master(79))).isTrue();
        assertThat(isFullAt(500, master(79))).isFalse();
    }

    @Test
    void memory_full_clears_after_30_seconds_once_a_tenth_of_maxmemory_is_freed() {
        assertThat(isFullAt(0, master(80).full())).isTrue();
        assertThat(isFullAt(29, master(70))).isTrue();
        assertThat(isFullAt(30, master(70))).isFalse();
        assertThat(isFullAt(31, master(79))).isFalse();
    }

    @Test
    void raising_maxmemory_clears_the_full_state_immediately() {
        assertThat(isFullAt(0, master(80).full())).isTrue();
        assertThat(isFullAt(
                        1, ObservedNodeBuilder.master(0).withMemory(120, 0, 304).using(80)))
                .isFalse();
    }

    @Test
    void a_new_eviction_policy_clears_the_full_state_immediately() {
        assertThat(isFullAt(0, master(80).full())).isTrue();
        assertThat(isFullAt(
                        1,
                        ObservedNodeBuilder.master(0)
                                .withMemory(80, 0, 256, "allkeys-lru")
                                .using(80)))
                .isFalse();
    }

    @Test
    void a_full_replica_is_not_remembered_as_full_after_its_promotion() {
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
