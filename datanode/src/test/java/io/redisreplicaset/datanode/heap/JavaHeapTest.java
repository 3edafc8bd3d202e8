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
    void a_burst_of_failed_allocations_causes_only_one_second_of_gc_pauses_even_after_an_idle_hour() {
        runMillis += 3_600_000;

        for (int i = 0; i < 1000; i++) {
            assertThat(heap.ensureFree(50)).isFalse();
        }

        assertThat(pausedMillis).isEqualTo(1000);
    }

    @Test
    void forced_gcs_take_about_half_of_the_time_when_several_callers_keep_failing_to_allocate() {
        GcBackoff other = new GcBackoff(heap);

        for (; runMillis < 60_000; runMillis++) {
            assertThat(other.ensureFree(50)).isFalse();
            assertThat(heap.ensureFree(50)).isFalse();
        }

        assertThat(pausedMillis).isEqualTo(runMillis + 1000);
    }

    @Test
    void an_allocation_that_fits_after_collecting_new_garbage_succeeds_even_above_the_gc_time_limit() {
        spendPauseBudget();
        garbageBytes = 30;

        assertThat(heap.ensureFree(40)).isTrue();
    }

    @Test
    void after_reaching_the_gc_time_limit_a_gc_is_allowed_again_once_one_pause_length_has_passed() {
        spendPauseBudget();

        runMillis += PAUSE_MILLIS + 1;

        assertThat(heap.hasPauseBudget()).isTrue();
    }

    @Test
    void resetting_the_gc_backoff_allows_a_forced_gc_even_above_the_gc_time_limit() {
        GcBackoff backoff = new GcBackoff(heap);
        spendPauseBudget();
        garbageBytes = liveBytes;
        liveBytes = 0;
        assertThat(backoff.ensureFree(50)).isFalse();

        backoff.reset();

        assertThat(backoff.ensureFree(50)).isTrue();
    }
}
