package io.redisreplicaset.datanode.engine.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import io.redisreplicaset.datanode.cpu.CpuBudget;
import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.memory.Memory;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class MemoryReclaimerTest {
    private static final long MB = 1L << 20;

    @Test
    void an_idle_node_gradually_returns_freed_memory_to_the_os() {
        EngineUnderTest node = new EngineUnderTest();
        Memory memory = node.core.dataset().keyspace().memory();
        node.client().sendPipeline("SETRANGE large " + 60 * MB + " x", "DEL large");
        assertThat(memory.residentBytes()).isGreaterThan(30 * MB);

        for (int tick = 0; tick < 10; tick++) {
            node.advanceTime(100);
        }
        assertThat(memory.residentBytes()).isLessThan(6 * MB);
    }

    @Test
    void free_pages_are_not_released_during_a_snapshot() {
        EngineUnderTest node = new EngineUnderTest();
        Memory memory = node.core.dataset().keyspace().memory();
        MemoryReclaimer reclaimer = new MemoryReclaimer(
                node.core.env().clock(),
                node.core.diagnostics().stats(),
                node.core.dataset().keyspace(),
                node.core.memoryLimits().use());
        memory.free(memory.allocate(60 * MB));

        memory.beginSnapshot(MB);
        assertThat(reclaimer.hasWork()).isFalse();

        memory.endSnapshot();
        assertThat(reclaimer.hasWork()).isTrue();
    }

    @Test
    void the_delay_between_defragmentation_steps_shrinks_as_fragmentation_grows() {
        assertThat(MemoryReclaimer.pauseNanos(1000, 1000)).isEqualTo(4_000_000);
        assertThat(MemoryReclaimer.pauseNanos(1000, 1100)).isEqualTo(4_000_000);
        assertThat(MemoryReclaimer.pauseNanos(1000, 1500)).isEqualTo(800_000);
        assertThat(MemoryReclaimer.pauseNanos(1000, 2000)).isEqualTo(400_000);
    }

    @Test
    void compaction_pauses_between_steps_under_load_and_then_finishes() {
        EngineUnderTest node = new EngineUnderTest();
        MemoryReclaimer reclaimer = new MemoryReclaimer(
                node.core.env().clock(),
                node.core.diagnostics().stats(),
                node.core.dataset().keyspace(),
                node.core.memoryLimits().use());
        beginCompaction(node, "first");
        reclaimer.endOfIteration();
        assertThat(node.core.dataset().keyspace().isCompacting()).isFalse();

        beginCompaction(node, "second");
        long rest = reclaimer.untilNextNanos(node.core.env().clock().nanos());
        reclaimer.endOfIteration();
        assertThat(rest).isBetween(1L, 4_000_000L);
        assertThat(node.core.dataset().keyspace().isCompacting()).isTrue();

        node.advanceTime(4);
        assertThat(node.core.dataset().keyspace().isCompacting()).isFalse();
    }

    @Test
    void compaction_runs_without_pause_when_fragmentation_uses_most_of_the_spare_memory() {
        EngineUnderTest node = new EngineUnderTest();
        MemoryReclaimer reclaimer = new MemoryReclaimer(
                node.core.env().clock(),
                node.core.diagnostics().stats(),
                node.core.dataset().keyspace(),
                node.core.memoryLimits().use());
        beginCompaction(node, "first");
        reclaimer.endOfIteration();
        fragmentMemory(node, "second");
        Memory memory = node.core.dataset().keyspace().memory();
        memory.allocate(16 * MB);
        long taken = memory.takenBytes();

        node.core.memoryLimits().use().budget(MemoryBudget.ofStore(taken + 100_000));

        assertThat(node.core.memoryLimits().use().freeBytes()).isPositive();
        reclaimer.tick(node.core.env().clock().nanos() + 5_000_000_000L);
        assertThat(node.core.dataset().keyspace().isCompacting()).isTrue();
        assertThat(reclaimer.untilNextNanos(node.core.env().clock().nanos())).isZero();
    }

    @Test
    void lazy_free_pauses_for_the_cpu_budget_and_then_finishes() {
        EngineUnderTest node = new EngineUnderTest();
        Keyspace keyspace = node.core.dataset().keyspace();
        AtomicLong nextPauseNanos = new AtomicLong(5_000_000);
        MemoryReclaimer reclaimer = withCpuShare(node, () -> nextPauseNanos.getAndSet(0));
        fragmentMemory(node, "key");
        keyspace.clear();

        reclaimer.endOfIteration();
        assertThat(reclaimer.untilNextNanos(node.clock.nanos())).isEqualTo(5_000_000);

        node.clock.advanceMillis(4);
        reclaimer.endOfIteration();
        assertThat(reclaimer.untilNextNanos(node.clock.nanos())).isEqualTo(1_000_000);
        assertThat(keyspace.hasPendingLazyFree()).isTrue();

        node.clock.advanceMillis(1);
        reclaimer.endOfIteration();
        assertThat(keyspace.hasPendingLazyFree()).isFalse();
    }

    @Test
    void urgent_defragmentation_does_not_pause_for_the_cpu_budget() {
        EngineUnderTest node = new EngineUnderTest();
        Keyspace keyspace = node.core.dataset().keyspace();
        MemoryReclaimer reclaimer = withCpuShare(node, () -> 5_000_000);
        beginCompaction(node, "key");
        reclaimer.endOfIteration();
        assertThat(keyspace.isCompacting()).isTrue();

        keyspace.memory().allocate(16 * MB);
        long taken = keyspace.memory().takenBytes();
        node.core.memoryLimits().use().budget(MemoryBudget.ofStore(taken + 100_000));
        assertThat(node.core.memoryLimits().use().isDefragUrgent()).isTrue();

        assertThat(reclaimer.untilNextNanos(node.clock.nanos())).isZero();
        reclaimer.endOfIteration();
        assertThat(keyspace.isCompacting()).isFalse();
    }

    private static MemoryReclaimer withCpuShare(EngineUnderTest node, CpuBudget.Share share) {
        return new MemoryReclaimer(
                node.core.env().clock(),
                node.core.diagnostics().stats(),
                node.core.dataset().keyspace(),
                node.core.memoryLimits().use(),
                _ -> share);
    }

    private static void beginCompaction(EngineUnderTest node, String prefix) {
        fragmentMemory(node, prefix);
        node.core.dataset().keyspace().beginCompaction(false);
        assertThat(node.core.dataset().keyspace().isCompacting()).isTrue();
    }

    /// Fragments a few allocator spans by filling them with keys and deleting 3/4 of those.
    private static void fragmentMemory(EngineUnderTest node, String prefix) {
        ClientUnderTest client = node.client();
        for (int i = 0; i < 400; i++) {
            client.send("SETRANGE " + prefix + i + " 1000 x");
        }
        for (int i = 0; i < 400; i++) {
            client.send((i % 4 == 0 ? "EXISTS " : "DEL ") + prefix + i);
        }
    }
}
