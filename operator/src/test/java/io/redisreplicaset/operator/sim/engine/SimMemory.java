package io.redisreplicaset.operator.sim.engine;

import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.engine.limits.MemoryBudget;
import io.redisreplicaset.datanode.engine.limits.MemoryUse;
import io.redisreplicaset.datanode.engine.port.ProcessMemory;

/// The memory of one process outside its data: the replication stream, and a ballast that stands for the Java heap.
final class SimMemory implements ProcessMemory {
    private static final long TIGHT_BUDGET_BYTES = 16L << 20;

    /// About the level below which a data node with that budget begins to free memory.
    private static final long MAX_FREE_BYTES = 1L << 20;

    private final World world;
    private final EngineCore core;
    private long ballastBytes;

    private SimMemory(World world, EngineCore core) {
        this.world = world;
        this.core = core;
    }

    /// Applies the scenario's limits to the data node.
    static SimMemory install(World world, EngineCore core) {
        SimMemory memory = new SimMemory(world, core);
        MemoryUse use = core.memoryLimits().use();
        use.bufferLimits(world.scenario().bufferLimits());
        use.process(memory);
        if (world.scenario().limits() == Scenario.Limits.TIGHT_MEMORY) {
            use.budget(MemoryBudget.ofStore(TIGHT_BUDGET_BYTES));
        }
        return memory;
    }

    @Override
    public long usedBytes() {
        return core.writePath().stream().allocatedBytes() + ballastBytes;
    }

    @Override
    public void shrink(boolean isForced) {
        world.trace().count("memory shortage", 1);
    }

    /// Takes nearly all of the free memory.
    void squeeze() {
        ballastBytes += core.memoryLimits().use().freeBytes() - world.time().between(0, MAX_FREE_BYTES);
    }

    void relax() {
        ballastBytes = 0;
    }
}
