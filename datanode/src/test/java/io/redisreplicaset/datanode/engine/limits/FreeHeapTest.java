package io.redisreplicaset.datanode.engine.limits;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class FreeHeapTest {
    private static final long MB = 1 << 20;

    private long freeBytes = 20 * MB;
    private long garbageBytes = 10 * MB;
    private final FreeHeap heap = new FreeHeap(48 * MB, () -> freeBytes, this::collect);

    private void collect() {
        freeBytes += garbageBytes;
        garbageBytes = 0;
    }

    @Test
    void collects_garbage_only_where_it_would_say_no() {
        assertThat(heap.has(12 * MB)).isTrue();
        assertThat(garbageBytes).isPositive();

        assertThat(heap.has(22 * MB)).isTrue();
        assertThat(garbageBytes).isZero();
    }

    @Test
    void keeps_a_part_for_what_is_small() {
        assertThat(heap.has(23 * MB)).isFalse();

        freeBytes = 2 * MB;
        assertThat(heap.has(MB)).isTrue();
    }

    @Test
    void a_row_of_refused_requests_collects_once_a_second() {
        freeBytes = 2 * MB;
        garbageBytes = 0;
        assertThat(heap.hasForRequests(MB, 0)).isFalse();

        garbageBytes = 20 * MB;
        assertThat(heap.hasForRequests(MB, 1_000)).isFalse();
        assertThat(heap.hasForRequests(MB, 1_000_000_000)).isTrue();
    }
}
