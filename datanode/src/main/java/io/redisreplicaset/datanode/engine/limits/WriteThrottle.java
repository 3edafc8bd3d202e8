package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.resp.Request;

/// Delays client writes while ongoing work will free the memory that they need: eviction, defragmentation, or a
/// snapshot that is behind schedule. Reads continue. Without such work, a write either fits or is rejected.
public final class WriteThrottle {
    private final MemoryUse use;
    private final Keyspace keyspace;
    private final Memory memory;
    private boolean isEvicting;
    private boolean hasHeldWrite;
    private long copyOnWriteAllowance = Long.MAX_VALUE;
    private boolean includesStream;

    public WriteThrottle(MemoryUse use, Keyspace keyspace) {
        this.use = use;
        this.keyspace = keyspace;
        this.memory = keyspace.memory();
    }

    /// Records whether eviction is still freeing memory.
    ///
    /// @param isBehind whether eviction has run out of time, and has more keys to delete
    public void evicting(boolean isBehind) {
        isEvicting = isBehind;
        hasHeldWrite = false;
    }

    /// Whether a client write has had to wait for memory since the last round of eviction.
    public boolean hasHeldWrite() {
        return hasHeldWrite;
    }

    /// Sets how much copy-on-write memory the running snapshot may use before client writes must wait.
    ///
    /// @param bytes the limit
    /// @param alsoForStream whether writes replicated from the master must wait too
    public void allowCopyOnWrite(long bytes, boolean alsoForStream) {
        copyOnWriteAllowance = bytes;
        includesStream = alsoForStream;
    }

    public boolean waitsForSnapshot() {
        return memory.heldBySnapshot() > copyOnWriteAllowance;
    }

    public boolean holdsStream() {
        return includesStream && waitsForSnapshot();
    }

    /// Whether the write must wait for memory to be freed. It waits until another request of the same size would
    /// also fit, because the client's next request takes memory as soon as it is received.
    public boolean holds(Request request) {
        if (waitsForSnapshot()) {
            return true;
        }
        if (!isEvicting && (!keyspace.isCompacting() || memory.hasSnapshot())) {
            return false;
        }
        MemoryBudget budget = use.budget();
        long bytes = request.argumentBytes();
        boolean holds = use.freeBytes() < budget.lowWaterBytes() + bytes
                || (isEvicting && memory.compactedBytes() + bytes > budget.ceilingBytes() - budget.marginBytes());
        hasHeldWrite |= holds;
        return holds;
    }
}
