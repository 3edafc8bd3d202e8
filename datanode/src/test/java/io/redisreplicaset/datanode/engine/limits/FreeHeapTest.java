package io.redisreplicaset.datanode.engine.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.heap.JavaHeap;
import org.junit.jupiter.api.Test;

final class FreeHeapTest {
    private static final long MB = 1 << 20;

    private long freeBytes = 20 * MB;
    private long garbageBytes = 10 * MB;
    private long nanos;
    private long pauseNanos;
    private final FreeHeap heap =
            new FreeHeap(new JavaHeap(48 * MB, () -> 48 * MB - freeBytes, () -> 48 * MB, this::collect, () -> nanos));

    private void collect() {
        nanos += pauseNanos;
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
        assertThat(heap.hasForRequests(MB)).isFalse();

        garbageBytes = 20 * MB;
        nanos = 1_000;
        assertThat(heap.hasForRequests(MB)).isFalse();
        nanos = 1_000_000_000;
        assertThat(heap.hasForRequests(MB)).isTrue();
    }

    @Test
    void the_replication_stream_gets_a_gc_even_when_the_pause_budget_is_spent() {
        pauseNanos = 2_000_000_000;
        assertThat(heap.has(30 * MB)).isFalse();
        garbageBytes = 10 * MB;

        assertThat(heap.has(30 * MB)).isFalse();
        assertThat(heap.hasForStream(30 * MB)).isTrue();
    }
}
