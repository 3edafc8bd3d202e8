package io.redisreplicaset.datanode.engine.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MemoryBudgetTest {
    private static final long MIB = 1L << 20;

    @ParameterizedTest
    @CsvSource({"256, 112", "384, 229", "512, 343", "1024, 770", "4096, 3330", "16384, 13570"})
    void default_maxmemory_matches_the_documented_value_for_each_container_limit(long limitMib, long dataMib) {
        assertThat(MemoryBudget.ofContainer(limitMib * MIB).maxMemoryFor(0) / MIB)
                .isEqualTo(dataMib);
        assertThat(MemoryBudget.limitMibFor(dataMib * MIB)).isEqualTo(limitMib);
    }

    @Test
    void every_container_size_leaves_headroom_above_maxmemory_for_writes_and_for_loading() {
        for (long limit = 200 * MIB; limit <= 57 * 1024 * MIB; limit += 37 * MIB) {
            MemoryBudget pod = MemoryBudget.ofContainer(limit);

            assertThat(pod.loadBytes()).isGreaterThan(pod.ceilingBytes() / 100 * 109);
            assertThat(pod.ceilingBytes()).isGreaterThan(pod.maxDataBytes() + limit / 20);
        }
    }

    @Test
    void outside_a_container_maxmemory_has_a_lower_default_and_is_still_capped() {
        MemoryBudget machine = MemoryBudget.ofMachine(4096 * MIB, new BufferLimits(1024 * MIB, 1024 * MIB));

        assertThat(machine.maxMemoryFor(0)).isEqualTo(1464 * MIB);
        assertThat(machine.maxMemoryFor(4000 * MIB)).isEqualTo(3330 * MIB);
    }

    @Test
    void maxmemory_stays_positive_when_the_heap_limit_equals_machine_memory() {
        assertThat(MemoryBudget.ofMachine(512 * MIB, new BufferLimits(512 * MIB, 512 * MIB))
                        .maxMemoryFor(0))
                .isEqualTo(48 * MIB);
    }

    @Test
    void a_zero_buffer_limit_is_rejected_instead_of_meaning_unlimited() {
        assertThat(BufferLimits.NONE.queueBytes()).isEqualTo(Long.MAX_VALUE);
        assertThatIllegalArgumentException().isThrownBy(() -> new BufferLimits(200 * MIB, 0));
    }

    @Test
    void a_queue_may_take_a_quarter_of_the_heap_or_buffer_limit() {
        assertThat(new BufferLimits(200 * MIB, 400 * MIB).queueBytes()).isEqualTo(50 * MIB);
        assertThat(new BufferLimits(400 * MIB, 200 * MIB).queueBytes()).isEqualTo(50 * MIB);
    }
}
