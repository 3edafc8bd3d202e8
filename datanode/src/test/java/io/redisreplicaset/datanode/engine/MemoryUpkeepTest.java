package io.redisreplicaset.datanode.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.memory.Memory;
import org.junit.jupiter.api.Test;

final class MemoryUpkeepTest {
    private static final long MB = 1L << 20;

    @Test
    void freed_memory_goes_back_to_the_system_in_slices_though_no_command_follows() {
        EngineUnderTest node = new EngineUnderTest();
        Memory memory = node.core.keyspace().memory();
        node.client().sendTogether("SETRANGE large " + 60 * MB + " x", "DEL large");
        assertThat(memory.residentBytes()).isGreaterThan(30 * MB);

        for (int tick = 0; tick < 10; tick++) {
            node.pass(100);
        }
        assertThat(memory.residentBytes()).isLessThan(6 * MB);
    }

    @Test
    void free_pages_stay_for_the_images_of_a_snapshot_and_the_loop_sleeps_meanwhile() {
        EngineUnderTest node = new EngineUnderTest();
        Memory memory = node.core.keyspace().memory();
        MemoryUpkeep upkeep = new MemoryUpkeep(node.core);
        memory.free(memory.allocate(60 * MB));

        memory.beginSnapshot(MB);
        assertThat(upkeep.hasWork()).isFalse();

        memory.endSnapshot();
        assertThat(upkeep.hasWork()).isTrue();
    }
}
