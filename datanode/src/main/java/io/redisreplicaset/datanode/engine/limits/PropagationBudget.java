package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.command.HeapBudget;
import io.redisreplicaset.datanode.command.client.QueryBufferBudget;
import io.redisreplicaset.datanode.engine.propagation.Propagation;

/// Limits the heap that one script or transaction uses to buffer its writes for the replicas and the AOF.
public final class PropagationBudget {
    private final MemoryUse memoryUse;
    private final MemoryPressure pressure;
    private final QueryBufferBudget queryBuffers;
    private final Propagation propagation;

    public PropagationBudget(
            MemoryUse memoryUse, MemoryPressure pressure, QueryBufferBudget queryBuffers, Propagation propagation) {
        this.memoryUse = memoryUse;
        this.pressure = pressure;
        this.queryBuffers = queryBuffers;
        this.propagation = propagation;
    }

    /// Checks that a script or transaction has memory left to buffer another write for the replicas and the AOF.
    ///
    /// @throws ErrorReply its earlier writes have used up that memory
    public void require() {
        if (remainingBytes() < 0) {
            throw HeapBudget.tooManyChanges();
        }
    }

    /// The heap bytes that the current request may still use to buffer writes for propagation.
    public long remainingBytes() {
        long cap = memoryUse.bufferLimits().changesBytes(queryBuffers.takenBytes());
        return pressure.obtainableBytes(cap) - propagation.gatheredBytes();
    }
}
