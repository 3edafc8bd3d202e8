package io.redisreplicaset.datanode.engine.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.heap.JavaHeap;
import org.junit.jupiter.api.Test;

/// Tests when a script's allocation triggers a garbage collection, which pauses all clients.
final class ScriptHeapTest {
    private static final long SECOND = 1_000_000_000;

    private long free = 1200;
    private long garbage;
    private long nanos;
    private int collections;
    private final ScriptHeap heap =
            new ScriptHeap(new JavaHeap(1200, () -> 1200 - free, () -> 1200, this::collect, () -> nanos));

    private void collect() {
        collections++;
        free += garbage;
        garbage = 0;
    }

    @Test
    void a_request_that_can_never_fit_is_rejected_without_a_gc() {
        free = 500;

        assertThat(heap.grant(301)).isZero();
        assertThat(collections).isZero();
    }

    @Test
    void repeated_rejections_force_at_most_one_gc_per_second() {
        free = 800;
        for (int i = 0; i < 100; i++) {
            assertThat(heap.grant(250)).isLessThan(250);
        }
        assertThat(collections).isEqualTo(1);

        nanos += SECOND;
        heap.grant(250);
        assertThat(collections).isEqualTo(2);
    }

    @Test
    void a_second_gc_is_forced_within_one_second_if_new_garbage_has_accumulated() {
        free = 800;
        heap.grant(250);
        free = 100;
        garbage = 700;

        assertThat(heap.grant(100)).isEqualTo(200);
        assertThat(collections).isEqualTo(2);
    }
}
