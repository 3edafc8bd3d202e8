package io.redisreplicaset.datanode.replication.master;

import java.util.List;

/// When a snapshot begins for replicas. All who wait then are sent the same one; whoever comes later gets the
/// next, unless `repl-diskless-sync` is off and the file is still being written.
public final class SnapshotSharing {
    /// Snapshots that are being sent while another one may begin: so a replica that takes its copy slowly does not
    /// keep all others waiting. Each costs room on the disk until the last replica has taken it.
    public static final int MAX_BEING_SENT = 2;

    private SnapshotSharing() {}

    /// @param takesEndMark whether it can take a snapshot without a length, and so while it is written
    public record Waiting(boolean takesEndMark, long sinceNanos) {}

    /// @param whileWritten `repl-diskless-sync`
    /// @param delayNanos how long such a snapshot waits for others to come
    /// @param enoughReplicas wait no longer once so many have come; 0 for no such number
    public record Policy(boolean whileWritten, long delayNanos, long enoughReplicas) {
        /// Whether a replica is sent its copy while that is written, and not only when it is whole.
        public boolean isSentWhileWritten(boolean takesEndMark) {
            return whileWritten && takesEndMark;
        }
    }

    /// Whether those who wait may be sent a snapshot that begins now, whoever it begins for.
    public static boolean mayJoin(int beingSent) {
        return beingSent < MAX_BEING_SENT;
    }

    /// Whether a snapshot is to begin now for those who wait.
    ///
    /// @param beingSent earlier snapshots that some replica has not taken to the end
    public static boolean isDue(List<Waiting> waiting, int beingSent, Policy policy, long nowNanos) {
        if (waiting.isEmpty() || !mayJoin(beingSent)) {
            return false;
        }
        boolean areEnough = policy.enoughReplicas() > 0 && waiting.size() >= policy.enoughReplicas();
        return areEnough
                || waiting.stream()
                        .anyMatch(each -> !policy.isSentWhileWritten(each.takesEndMark())
                                || nowNanos - each.sinceNanos() >= policy.delayNanos());
    }
}
