package io.redisreplicaset.datanode.engine.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.heap.JavaHeap;
import org.junit.jupiter.api.Test;

final class HeapCapTest {
    private static final long MB = 1 << 20;

    private long freeBytes = 20 * MB;
    private long garbageBytes = 10 * MB;
    private long nanos;
    private long pauseNanos;
    private final HeapCap heap =
            new HeapCap(new JavaHeap(48 * MB, () -> 48 * MB - freeBytes, () -> 48 * MB, this::collect, () -> nanos));

    private void collect() {
        nanos += pauseNanos;
        freeBytes += garbageBytes;
        garbageBytes = 0;
    }

    @Test
    void forces_a_gc_only_when_the_request_would_otherwise_fail() {
        assertThat(heap.has(12 * MB)).isTrue();
        assertThat(garbageBytes).isPositive();

        assertThat(heap.has(22 * MB)).isTrue();
        assertThat(garbageBytes).isZero();
    }

    @Test
    void reserves_part_of_the_heap_for_small_allocations() {
        assertThat(heap.has(23 * MB)).isFalse();

        assertThat(heap.has(22 * MB)).isTrue();
    }

    @Test
    void repeated_rejections_force_at_most_one_gc_per_second() {
        freeBytes = 2 * MB;
        garbageBytes = 0;
        assertThat(heap.has(MB)).isFalse();

        garbageBytes = 20 * MB;
        nanos = 1_000;
        assertThat(heap.has(MB)).isFalse();
        nanos = 1_000_000_000;
        assertThat(heap.has(MB)).isTrue();
    }

    @Test
    void an_allocation_for_replication_may_force_a_gc_even_above_the_gc_time_limit() {
        pauseNanos = 2_000_000_000;
        assertThat(heap.has(30 * MB)).isFalse();
        garbageBytes = 10 * MB;

        assertThat(heap.has(30 * MB)).isFalse();
        assertThat(heap.hasForStream(30 * MB)).isTrue();
    }
}
