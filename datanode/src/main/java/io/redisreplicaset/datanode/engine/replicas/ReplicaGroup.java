package io.redisreplicaset.datanode.engine.replicas;

import io.redisreplicaset.datanode.engine.EngineCore;
import io.redisreplicaset.datanode.persistence.disk.SharedSnapshotFile;
import java.util.ArrayList;
import java.util.List;

/// The replicas that share one snapshot, from its first byte until the last of them has been sent all of it.
final class ReplicaGroup {
    private final SharedSnapshotFile file;
    private final long nextOffset;
    private final List<ReplicaCopy> underWay = new ArrayList<>();
    private final List<ReplicaPeer> served = new ArrayList<>();

    /// @param nextOffset the first byte of the history that is not in the snapshot
    ReplicaGroup(SharedSnapshotFile file, long nextOffset) {
        this.file = file;
        this.nextOffset = nextOffset;
    }

    long nextOffset() {
        return nextOffset;
    }

    void add(EngineCore core, ReplicaPeer replica, boolean isSentWhileWritten) {
        // The callback has nothing to do: it wakes the owner, and the copy goes on in that turn.
        ReplicaCopy copy = new ReplicaCopy(core, replica, file.tail(() -> {}), isSentWhileWritten);
        replica.isSent(copy);
        underWay.add(copy);
    }

    List<ReplicaCopy> copies() {
        return List.copyOf(underWay);
    }

    /// Copies under way that are sent while the snapshot is written, or those that wait for its end.
    long count(boolean sentWhileWritten) {
        return underWay.stream()
                .filter(copy -> copy.isSentWhileWritten() == sentWhileWritten)
                .count();
    }

    void remove(ReplicaCopy copy, boolean isSent) {
        copy.close();
        underWay.remove(copy);
        if (isSent) {
            served.add(copy.replica());
        }
    }

    /// Replicas that were sent all of the snapshot.
    List<ReplicaPeer> served() {
        return List.copyOf(served);
    }

    /// Whether one more replica could go on from the snapshot: the stream behind it is kept for one of these.
    boolean keepsStream() {
        return underWay.stream().anyMatch(copy -> copy.replica().cursor() != null);
    }
}
