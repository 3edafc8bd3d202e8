package io.redisreplicaset.datanode.replication.master;

import java.util.List;

/// Decides when to start the snapshot for a full sync. All waiting replicas share one snapshot, and latecomers wait for
/// the next. With `repl-diskless-sync` off, a latecomer can still join while the file is being written.
public final class SnapshotSharing {
    /// The maximum number of snapshots in transfer. More than one, so that a slow replica does not block all others.
    /// Each uses disk space until its last replica has received it.
    public static final int MAX_BEING_SENT = 2;

    private SnapshotSharing() {}

    /// A replica that is waiting for a full sync's snapshot.
    ///
    /// @param supportsEofMark whether the replica supports EOF marks, and so can receive a snapshot while it is
    ///     written
    public record Waiting(boolean supportsEofMark, long sinceNanos) {}

    /// The diskless sync settings that decide when a snapshot starts.
    ///
    /// @param whileWritten `repl-diskless-sync`
    /// @param delayNanos how long a diskless sync waits for more replicas
    /// @param enoughReplicas stop waiting once this many replicas are queued; 0 to disable
    public record Policy(boolean whileWritten, long delayNanos, long enoughReplicas) {
        /// Whether the replica is sent the snapshot while it is being written, rather than afterwards.
        public boolean isSentWhileWritten(boolean supportsEofMark) {
            return whileWritten && supportsEofMark;
        }
    }

    /// Whether a snapshot that starts now, for example for BGSAVE, may also be sent to replicas that wait for a
    /// full sync. `beingSent` counts the earlier snapshots still in transfer.
    public static boolean mayJoin(int beingSent) {
        return beingSent < MAX_BEING_SENT;
    }

    /// Whether to start a snapshot for the waiting replicas now.
    ///
    /// @param beingSent the number of earlier snapshots still in transfer
    public static boolean isDue(List<Waiting> waiting, int beingSent, Policy policy, long nowNanos) {
        if (waiting.isEmpty() || !mayJoin(beingSent)) {
            return false;
        }
        boolean areEnough = policy.enoughReplicas() > 0 && waiting.size() >= policy.enoughReplicas();
        return areEnough
                || waiting.stream()
                        .anyMatch(each -> !policy.isSentWhileWritten(each.supportsEofMark())
                                || nowNanos - each.sinceNanos() >= policy.delayNanos());
    }
}
