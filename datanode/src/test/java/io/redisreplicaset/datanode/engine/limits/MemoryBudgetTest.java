package io.redisreplicaset.datanode.engine.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MemoryBudgetTest {
    private static final long MIB = 1L << 20;

    @ParameterizedTest
    @CsvSource({"256, 80", "512, 293", "1024, 720", "4096, 3280", "16384, 13520"})
    void maxmemory_is_the_documented_part_of_the_limit(long limitMib, long dataMib) {
        assertThat(MemoryBudget.ofContainer(limitMib * MIB).maxMemoryFor(0) / MIB)
                .isEqualTo(dataMib);
        assertThat(MemoryBudget.limitMibFor(dataMib * MIB)).isEqualTo(limitMib);
    }

    @Test
    void every_size_loads_more_than_it_acknowledges_and_takes_its_largest_value_when_full() {
        for (long limit = 200 * MIB; limit <= 57 * 1024 * MIB; limit += 37 * MIB) {
            MemoryBudget pod = MemoryBudget.ofContainer(limit);

            assertThat(pod.loadBytes()).isGreaterThan(pod.ceilingBytes() / 100 * 109);
            assertThat(pod.ceilingBytes()).isGreaterThan(pod.maxDataBytes() + limit / 20);
        }
    }

    @Test
    void a_shared_machine_has_a_lower_default_and_the_same_cap() {
        MemoryBudget machine = MemoryBudget.ofMachine(4096 * MIB, new BufferLimits(1024 * MIB, 1024 * MIB));

        assertThat(machine.maxMemoryFor(0)).isEqualTo(1464 * MIB);
        assertThat(machine.maxMemoryFor(4000 * MIB)).isEqualTo(3280 * MIB);
    }

    @Test
    void a_heap_that_may_take_the_whole_machine_still_leaves_something_for_data() {
        assertThat(MemoryBudget.ofMachine(512 * MIB, new BufferLimits(512 * MIB, 512 * MIB))
                        .maxMemoryFor(0))
                .isEqualTo(48 * MIB);
    }

    @Test
    void buffer_limits_are_lifted_only_explicitly() {
        assertThat(BufferLimits.NONE.valueBytes()).isEqualTo(Long.MAX_VALUE);
        assertThatIllegalArgumentException().isThrownBy(() -> new BufferLimits(200 * MIB, 0));
    }

    @Test
    void one_value_never_fills_the_heap_or_the_buffers() {
        assertThat(new BufferLimits(200 * MIB, 400 * MIB).valueBytes()).isEqualTo(50 * MIB);
        assertThat(new BufferLimits(400 * MIB, 200 * MIB).valueBytes()).isEqualTo(50 * MIB);
    }
}
