package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.engine.ClientUnderTest;
import io.redisreplicaset.datanode.engine.EngineUnderTest;
import io.redisreplicaset.datanode.engine.port.ProcessMemory;
import io.redisreplicaset.datanode.memory.Memory;
import org.junit.jupiter.api.BeforeEach;

/// An engine with a memory budget of 100 MiB, in a process whose other memory the test sets.
abstract class MemoryLimitFixture {
    static final int MIB = 1 << 20;

    final EngineUnderTest node = new EngineUnderTest();
    final Memory memory = node.core.dataset().keyspace().memory();
    final ClientUnderTest writer = node.client();
    final ClientUnderTest large = node.client();
    final ClientUnderTest small = node.client();
    long liveBytes;
    long garbageBytes;
    long compilerBytes;
    long replicaBytes;
    int forcedCollections;

    @BeforeEach
    void budgetOf100Mib() {
        node.core.memoryLimits().use().budget(MemoryBudget.ofStore(100L * MIB));
        node.core.memoryLimits().use().process(new ProcessMemory() {
            @Override
            public long usedBytes() {
                return liveBytes
                        + garbageBytes
                        + compilerBytes
                        + replicaBytes
                        + large.connection.pendingBytes
                        + small.connection.pendingBytes
                        + (large.isDisconnected() ? 0 : large.connection.inputBytes);
            }

            @Override
            public long transientBytes() {
                return compilerBytes;
            }

            @Override
            public void shrink(boolean isForced) {
                garbageBytes = 0;
                forcedCollections += isForced ? 1 : 0;
            }
        });
        node.core.memoryLimits().pressure().dropsReplicasBy(() -> {
            boolean hadOne = replicaBytes > 0;
            replicaBytes = 0;
            return hadOne;
        });
    }

    void holdInSnapshot(int bytes) {
        int piece = memory.allocate(bytes);
        memory.beginSnapshot(50L * MIB);
        node.core.memoryLimits().writeThrottle().snapshotBegan(node.clock.nanos());
        memory.free(piece);
    }
}
