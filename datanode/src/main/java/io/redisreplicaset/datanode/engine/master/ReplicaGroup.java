package io.redisreplicaset.datanode.engine.master;

import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.persistence.disk.SharedSnapshotFile;
import java.util.ArrayList;
import java.util.List;

/// The replicas that share one RDB for their full sync, until all their transfers have ended.
final class ReplicaGroup {
    private final SharedSnapshotFile file;
    private final long nextOffset;
    private final List<FullSyncTransfer> underWay = new ArrayList<>();
    private final List<ReplicaPeer> served = new ArrayList<>();

    /// @param nextOffset the first replication offset that the snapshot does not include
    ReplicaGroup(SharedSnapshotFile file, long nextOffset) {
        this.file = file;
        this.nextOffset = nextOffset;
    }

    long unlinkedBytes() {
        return file.unlinkedBytes();
    }

    long nextOffset() {
        return nextOffset;
    }

    void add(Environment env, NodeStats stats, ReplicaPeer replica, boolean isSentWhileWritten) {
        // The empty callback only wakes the main thread, which then continues the transfer.
        FullSyncTransfer fullSync = new FullSyncTransfer(env, stats, replica, file.tail(() -> {}), isSentWhileWritten);
        replica.setTransfer(fullSync);
        underWay.add(fullSync);
    }

    List<FullSyncTransfer> transfers() {
        return List.copyOf(underWay);
    }

    /// Counts the active transfers that stream the RDB while it is written (true), or wait for the complete file
    /// (false).
    long count(boolean sentWhileWritten) {
        return underWay.stream()
                .filter(fullSync -> fullSync.isSentWhileWritten() == sentWhileWritten)
                .count();
    }

    void remove(FullSyncTransfer fullSync, boolean isSent) {
        fullSync.close();
        underWay.remove(fullSync);
        if (isSent) {
            served.add(fullSync.replica());
        }
    }

    /// Replicas that were sent all of the snapshot.
    List<ReplicaPeer> served() {
        return List.copyOf(served);
    }

    /// Whether all writes since this RDB's snapshot are still buffered. Only then can another replica use the same
    /// RDB for its full sync.
    boolean keepsStream() {
        return underWay.stream().anyMatch(fullSync -> fullSync.replica().reader() != null);
    }
}
