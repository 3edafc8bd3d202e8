package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.DataType;
import io.redisreplicaset.datanode.command.WriteFootprint;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.Transaction;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.resp.Request;
import org.jspecify.annotations.Nullable;

/// Delays writes while ongoing work will free the memory that they need: eviction, defragmentation, or a snapshot
/// ([SnapshotThrottle]). Reads continue. Without such work, a write either fits or is rejected.
public final class WriteThrottle {
    /// A large element can be in memory this often: as received, on the heap, as stored, for replicas and the AOF.
    private static final int ELEMENT_COPIES = 5;

    private final MemoryUse use;
    private final Keyspace keyspace;
    private final Memory memory;
    private final EvictionDemand demand;
    private final MemoryWaits waits;

    private boolean isEvicting;
    private boolean hasHeldWrite;
    private @Nullable SnapshotThrottle snapshot;
    private long snapshotDelays;
    private Runnable onSnapshotBegan = () -> {};

    public WriteThrottle(MemoryUse use, Keyspace keyspace) {
        this.use = use;
        this.keyspace = keyspace;
        this.memory = keyspace.memory();
        this.demand = new EvictionDemand(use, keyspace);
        this.waits = new MemoryWaits(use, demand, this::protectsSnapshot);
    }

    public MemoryWaits waits() {
        return waits;
    }

    public EvictionDemand demand() {
        return demand;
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

    // ---- Following the running snapshot

    public void snapshotBegan(long nowNanos) {
        snapshot = new SnapshotThrottle(use.spareBytes(), use.budget().snapshotReserveBytes(), nowNanos);
        snapshotDelays = 0;
        onSnapshotBegan.run();
    }

    void onSnapshotBegan(Runnable listener) {
        onSnapshotBegan = listener;
    }

    /// Lets writes ignore the running snapshot, at the risk of aborting it.
    public void ignoreSnapshot() {
        snapshot = null;
    }

    /// See [SnapshotThrottle#advance].
    public void snapshotAdvanced(double done, long steps, long nowNanos) {
        if (snapshot != null) {
            snapshot.advance(use.spareBytes(), done, steps, nowNanos);
        }
    }

    /// A counter that starts at 0 with each snapshot, and grows while anything waits for it.
    public long snapshotDelays() {
        return snapshotDelays;
    }

    /// Whether a running snapshot outranks writes and large requests.
    boolean protectsSnapshot() {
        return memory.hasSnapshot() && snapshot != null;
    }

    /// Whether the snapshot has no memory left even for the hash table blocks that deleting keys would copy.
    public boolean isSnapshotOutOfMemory() {
        return memory.hasSnapshot() && snapshot != null && snapshot.isExhausted(use.spareBytes());
    }

    public boolean waitsForSnapshot() {
        return waitsForSnapshot(0);
    }

    private boolean waitsForSnapshot(long bytes) {
        if (!memory.hasSnapshot() || snapshot == null || snapshot.admits(bytes, use.spareBytes())) {
            return false;
        }
        snapshotDelays++;
        return true;
    }

    /// A replicated argument does not wait through a stall, because the whole stream would wait behind it.
    boolean streamWaitsForSnapshot(long bytes) {
        return snapshot != null && !snapshot.isStalled() && waitsForSnapshot(bytes);
    }

    /// The memory that a large argument probably needs. Its command is not known yet, but the largest are mostly
    /// strings, which are not copied.
    long peakBytes(int length) {
        return length <= Math.max(SharedBytes.MIN_BYTES, use.bufferLimits().queueBytes() / 2)
                ? (long) ELEMENT_COPIES * length
                : length;
    }

    // ---- Delaying clients

    /// Whether the write, or the transaction that it executes, must wait for memory.
    public boolean holds(Client client, Request request) {
        return (memory.hasSnapshot() && waitsForSnapshot(bytesToStore(client, request)))
                || (isReclaiming() && waitsForReclaim(request.argumentBytes()));
    }

    /// Whether a write must wait for memory that it needs beyond its arguments: what its data type estimates, or what
    /// it has lacked in a [WriteAttempt].
    public boolean holdsGrowth(Client client, CommandSpec spec, Request request) {
        WriteFootprint footprint = footprint(client, spec, request);
        long bytes = Math.max(footprint.addedBytes() + footprint.copiedBytes(), waits.lackedBytes(client));
        return bytes > 0 && (waitsForSnapshot(bytes) || waits.holds(client, footprint.addedBytes()));
    }

    /// Whether a command must wait until keys are evicted for it and for the commands that are queued before it. A
    /// transaction that has written can no longer wait.
    public boolean holdsForEviction(Client client, CommandSpec spec, Request request) {
        Transaction transaction = client.transaction();
        if (transaction == null) {
            return demand.holds(request.argumentBytes());
        }
        long estimatedBytes = footprint(client, spec, request).addedBytes();
        return demand.holds(transaction.addedBytes() + request.argumentBytes())
                || (estimatedBytes >= SnapshotThrottle.LARGE_BYTES
                        && waits.holds(client, transaction.addedBytes() + estimatedBytes));
    }

    private WriteFootprint footprint(Client client, CommandSpec spec, Request request) {
        if (!(spec.extendedType() instanceof DataType type && (protectsSnapshot() || use.evictsKeys()))) {
            return WriteFootprint.NONE;
        }
        WriteFootprint footprint = type.footprint(use.settings(), keyspace.database(client.database()), spec, request);
        // A write that can never fit is refused at once.
        return footprint.addedBytes() < use.maxBytes() ? footprint : WriteFootprint.NONE;
    }

    /// Whether a write of this size would wait. Unlike [#holds], this records no delay.
    boolean wouldHold(long bytes) {
        return (memory.hasSnapshot() && snapshot != null && !snapshot.admits(bytes, use.spareBytes()))
                || (isReclaiming() && use.spareBytes() < bytes);
    }

    private static long bytesToStore(Client client, Request request) {
        Transaction transaction = client.transaction();
        if (transaction != null) {
            return transaction.argumentBytes();
        }
        long bytes = request.heapBytes();
        return bytes < SnapshotThrottle.LARGE_BYTES ? bytes : (ELEMENT_COPIES - 1) * bytes;
    }

    private boolean isReclaiming() {
        return isEvicting || (keyspace.isCompacting() && !memory.hasSnapshot());
    }

    /// A write waits until another request of the same size would also fit, because the client's next request takes
    /// memory as soon as it is received.
    private boolean waitsForReclaim(long bytes) {
        MemoryBudget budget = use.budget();
        boolean holds = use.spareBytes() < bytes
                || (isEvicting && memory.compactedBytes() + bytes > budget.ceilingBytes() - budget.marginBytes());
        hasHeldWrite |= holds;
        return holds;
    }

    boolean holdsUpload(int length) {
        long bytes = peakBytes(length);
        return memory.hasSnapshot()
                ? waitsForSnapshot(bytes)
                : keyspace.isCompacting() && use.isDefragUrgent() && use.spareBytes() < bytes;
    }
}
