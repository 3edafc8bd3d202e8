package io.redisreplicaset.datanode.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.heap.JavaHeap;
import org.junit.jupiter.api.Test;

final class GcTriggerTest {
    private long liveMib = 5;
    private long garbageMib;
    private long takenMib = 32;
    private long seconds;
    private int collections;
    private long pauseMillis = 5;
    private long pausedNanos;
    private final GcTrigger garbage = new GcTrigger(new JavaHeap(
            Long.MAX_VALUE,
            () -> (liveMib + garbageMib) << 20,
            () -> takenMib << 20,
            this::collect,
            () -> seconds * 1_000_000_000 + pausedNanos));

    private void collect() {
        garbageMib = 0;
        collections++;
        pausedNanos += pauseMillis * 1_000_000;
    }

    private void pass(int count, long mibEachSecond) {
        for (int i = 0; i < count; i++) {
            garbageMib += mibEachSecond;
            takenMib = Math.max(takenMib, liveMib + garbageMib);
            garbage.tick(++seconds * 1_000_000_000);
        }
    }

    @Test
    void no_gc_is_forced_while_the_heap_is_small() {
        pass(20, 1);
        pass(1000, 0);

        assertThat(collections).isZero();
    }

    @Test
    void forced_gcs_keep_the_heap_bounded_under_continuous_large_allocations() {
        pass(100, 30);

        assertThat(takenMib).isLessThan(300);
        assertThat(collections).isEqualTo(11);
    }

    @Test
    void gcs_are_forced_on_an_idle_node_until_the_heap_has_shrunk() {
        pass(1, 200);
        pass(9, 0);
        assertThat(collections).isZero();

        pass(11, 0);
        takenMib = 32;
        pass(1000, 0);

        assertThat(collections).isEqualTo(2);
    }

    @Test
    void forced_gcs_stop_if_the_heap_does_not_shrink() {
        takenMib = 1024;

        pass(1000, 0);

        assertThat(collections).isEqualTo(4);
    }

    @Test
    void a_heap_of_only_live_objects_is_collected_once() {
        liveMib = 100;

        pass(1000, 0);

        assertThat(collections).isEqualTo(1);
    }

    @Test
    void gcs_are_rare_with_a_large_live_heap_and_little_garbage() {
        liveMib = 200;
        pauseMillis = 400;

        for (int i = 0; i < 60; i++) {
            pass(1, 20);
            pass(19, 0);
        }

        assertThat(collections).isLessThan(7);
    }
}
