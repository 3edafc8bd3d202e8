package io.redisreplicaset.datanode.heap;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class JavaHeapTest {
    private static final long PAUSE_MILLIS = 100;

    private long liveBytes = 60;
    private long garbageBytes;
    private long runMillis;
    private long pausedMillis;
    private final JavaHeap heap = new JavaHeap(
            100,
            () -> liveBytes + garbageBytes,
            () -> 100,
            this::collect,
            () -> (runMillis + pausedMillis) * 1_000_000);

    private void collect() {
        garbageBytes = 0;
        pausedMillis += PAUSE_MILLIS;
    }

    private void spendPauseBudget() {
        for (int i = 0; i < 100; i++) {
            heap.collect();
        }
        assertThat(heap.hasPauseBudget()).isFalse();
    }

    @Test
    void a_pipeline_of_refused_allocations_pauses_for_one_second_even_after_an_idle_hour() {
        runMillis += 3_600_000;

        for (int i = 0; i < 1000; i++) {
            assertThat(heap.ensureFree(50)).isFalse();
        }

        assertThat(pausedMillis).isEqualTo(1000);
    }

    @Test
    void refused_allocations_of_all_callers_together_pause_for_half_of_the_time() {
        GcBackoff other = new GcBackoff(heap);

        for (; runMillis < 60_000; runMillis++) {
            assertThat(other.ensureFree(50)).isFalse();
            assertThat(heap.ensureFree(50)).isFalse();
        }

        assertThat(pausedMillis).isEqualTo(runMillis + 1000);
    }

    @Test
    void new_garbage_fails_no_allocation_while_the_pause_budget_is_spent() {
        spendPauseBudget();
        garbageBytes = 30;

        assertThat(heap.ensureFree(40)).isTrue();
    }

    @Test
    void the_pause_budget_recovers_one_pause_after_a_long_series_of_gcs() {
        spendPauseBudget();

        runMillis += PAUSE_MILLIS + 1;

        assertThat(heap.hasPauseBudget()).isTrue();
    }

    @Test
    void resetting_a_backoff_allows_a_gc_while_the_pause_budget_is_spent() {
        GcBackoff backoff = new GcBackoff(heap);
        spendPauseBudget();
        garbageBytes = liveBytes;
        liveBytes = 0;
        assertThat(backoff.ensureFree(50)).isFalse();

        backoff.reset();

        assertThat(backoff.ensureFree(50)).isTrue();
    }
}
