package io.redisreplicaset.datanode.engine.expiry;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.ClientUnderTest;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.memory.Memory;
import org.junit.jupiter.api.Test;

final class MemoryReclaimerTest {
    private static final long MB = 1L << 20;

    @Test
    void freed_memory_goes_back_to_the_system_in_slices_though_no_command_follows() {
        EngineUnderTest node = new EngineUnderTest();
        Memory memory = node.core.dataset().keyspace().memory();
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
        Memory memory = node.core.dataset().keyspace().memory();
        MemoryReclaimer upkeep = new MemoryReclaimer(node.core.env().clock(), node.core.diagnostics().stats(), node.core.dataset().keyspace(), node.core.memoryLimits().use());
        memory.free(memory.allocate(60 * MB));

        memory.beginSnapshot(MB);
        assertThat(upkeep.hasWork()).isFalse();

        memory.endSnapshot();
        assertThat(upkeep.hasWork()).isTrue();
    }

    @Test
    void compaction_rests_the_longer_the_fewer_holes_there_are() {
        assertThat(MemoryReclaimer.pauseNanos(1000, 1000)).isEqualTo(4_000_000);
        assertThat(MemoryReclaimer.pauseNanos(1000, 1100)).isEqualTo(4_000_000);
        assertThat(MemoryReclaimer.pauseNanos(1000, 1500)).isEqualTo(800_000);
        assertThat(MemoryReclaimer.pauseNanos(1000, 2000)).isEqualTo(400_000);
    }

    @Test
    void compaction_rests_while_requests_come_and_then_goes_on() {
        EngineUnderTest node = new EngineUnderTest();
        MemoryReclaimer upkeep = new MemoryReclaimer(node.core.env().clock(), node.core.diagnostics().stats(), node.core.dataset().keyspace(), node.core.memoryLimits().use());
        beginCompaction(node, "first");
        upkeep.endOfIteration();
        assertThat(node.core.dataset().keyspace().isCompacting()).isFalse();

        beginCompaction(node, "second");
        long rest = upkeep.untilNextNanos(node.core.env().clock().nanos());
        upkeep.endOfIteration();
        assertThat(rest).isBetween(1L, 4_000_000L);
        assertThat(node.core.dataset().keyspace().isCompacting()).isTrue();

        node.pass(4);
        assertThat(node.core.dataset().keyspace().isCompacting()).isFalse();
    }

    @Test
    void compaction_begins_and_does_not_rest_where_holes_have_taken_most_of_the_room_that_the_data_leave() {
        EngineUnderTest node = new EngineUnderTest();
        MemoryReclaimer upkeep = new MemoryReclaimer(node.core.env().clock(), node.core.diagnostics().stats(), node.core.dataset().keyspace(), node.core.memoryLimits().use());
        beginCompaction(node, "first");
        upkeep.endOfIteration();
        makeHoles(node, "second");
        Memory memory = node.core.dataset().keyspace().memory();
        memory.allocate(16 * MB);
        long taken = memory.takenBytes();

        node.core.memoryLimits().use().budget(MemoryBudget.ofStore(taken + 100_000));

        assertThat(node.core.memoryLimits().use().freeBytes()).isPositive();
        upkeep.tick(node.core.env().clock().nanos() + 5_000_000_000L);
        assertThat(node.core.dataset().keyspace().isCompacting()).isTrue();
        assertThat(upkeep.untilNextNanos(node.core.env().clock().nanos())).isZero();
    }

    private static void beginCompaction(EngineUnderTest node, String prefix) {
        makeHoles(node, prefix);
        node.core.dataset().keyspace().beginCompaction(false);
        assertThat(node.core.dataset().keyspace().isCompacting()).isTrue();
    }

    /// Fragments a few allocator spans by filling them with keys and deleting 3/4 of those.
    private static void makeHoles(EngineUnderTest node, String prefix) {
        ClientUnderTest client = node.client();
        for (int i = 0; i < 400; i++) {
            client.send("SETRANGE " + prefix + i + " 1000 x");
        }
        for (int i = 0; i < 400; i++) {
            client.send((i % 4 == 0 ? "EXISTS " : "DEL ") + prefix + i);
        }
    }
}
