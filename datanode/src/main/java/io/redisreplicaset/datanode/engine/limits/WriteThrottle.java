package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.Connection.StopReason;
import io.redisreplicaset.datanode.command.client.Transaction;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import io.redisreplicaset.datanode.memory.Memory;
import io.redisreplicaset.datanode.resp.Request;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Delays writes while ongoing work will free the memory that they need: eviction, defragmentation, or a snapshot
/// ([SnapshotThrottle]). Reads continue. Without such work, a write either fits or is rejected.
///
/// A large argument takes its memory when it starts to arrive, so it waits in the socket.
public final class WriteThrottle {
    /// How long a replica delays writes that wait for its acknowledgement, before it puts its snapshot at risk.
    private static final long MAX_QUORUM_DELAY_NANOS = 1_000_000_000;

    /// A large element is briefly in memory this often: as received, three times on the heap, and as stored.
    private static final int ELEMENT_COPIES = 5;

    private final MemoryUse use;
    private final Keyspace keyspace;
    private final Memory memory;

    /// The clients that are not being read, each with the length of the argument that it is sending.
    private final Map<Client, Integer> uploads = new LinkedHashMap<>();

    private boolean isEvicting;
    private boolean hasHeldWrite;
    private @Nullable SnapshotThrottle snapshot;
    private long snapshotDelays;
    private int streamArgumentBytes;
    private OptionalLong streamHeldSinceNanos = OptionalLong.empty();
    private boolean isStreamExempt;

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

    // ---- Following the running snapshot

    public void snapshotBegan(long nowNanos) {
        snapshot = new SnapshotThrottle(use.spareBytes(), use.budget().lowWaterBytes() / 3, nowNanos);
        snapshotDelays = 0;
        streamArgumentBytes = 0;
        streamHeldSinceNanos = OptionalLong.empty();
        isStreamExempt = false;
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

    /// The most memory that a large argument may need. Its command is not known yet.
    private long peakBytes(int length) {
        return length <= use.bufferLimits().elementsBytes() ? (long) ELEMENT_COPIES * length : length;
    }

    // ---- Delaying clients

    /// Whether the write, or the transaction that it executes, must wait for memory.
    public boolean holds(Client client, Request request) {
        return (memory.hasSnapshot() && waitsForSnapshot(bytesToStore(client, request)))
                || (isReclaiming() && waitsForReclaim(request.argumentBytes()));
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

    /// Stops reading from the client if its large argument must wait for a snapshot or for defragmentation.
    ///
    /// @return whether the argument must wait
    public boolean pausesUpload(Client client, int length) {
        boolean waits = client.isOrdinary() && holdsUpload(length);
        if (waits) {
            uploads.put(client, length);
            client.connection().readMore(false, StopReason.NO_MEMORY);
        }
        return waits;
    }

    private boolean holdsUpload(int length) {
        long bytes = peakBytes(length);
        return memory.hasSnapshot()
                ? waitsForSnapshot(bytes)
                : keyspace.isCompacting() && use.isDefragUrgent() && use.spareBytes() < bytes;
    }

    /// Resumes the uploads that need not wait any longer.
    public void resumeUploads(Clock clock) {
        if (uploads.isEmpty()) {
            return;
        }
        for (Client client : List.copyOf(uploads.keySet())) {
            client.interacted(clock.unixMillis()); // it is neither idle nor stalled
            if (client.isClosing() || !holdsUpload(uploads.getOrDefault(client, 0))) {
                uploads.remove(client);
                client.connection().readMore(true, StopReason.NO_MEMORY);
            }
        }
    }

    // ---- Delaying the replication stream on a replica

    /// Whether a large replicated argument must wait. If so, [#holdsStream] is true until it fits.
    boolean pausesStreamArgument(int length) {
        streamArgumentBytes = !isStreamExempt && waitsForSnapshot(peakBytes(length)) ? length : 0;
        return streamArgumentBytes > 0;
    }

    /// @param isAwaited whether the master's clients wait for this replica. The first attempt at a snapshot then holds
    ///     the stream only briefly
    public boolean holdsStream(boolean isAwaited, long nowNanos) {
        if (isStreamExempt || !waitsForSnapshot(peakBytes(streamArgumentBytes))) {
            streamArgumentBytes = 0;
            streamHeldSinceNanos = OptionalLong.empty();
            return false;
        }
        long sinceNanos = streamHeldSinceNanos.orElse(nowNanos);
        streamHeldSinceNanos = OptionalLong.of(sinceNanos);
        isStreamExempt = isAwaited && !memory.isSnapshotRetry() && nowNanos - sinceNanos > MAX_QUORUM_DELAY_NANOS;
        return !isStreamExempt;
    }
}
