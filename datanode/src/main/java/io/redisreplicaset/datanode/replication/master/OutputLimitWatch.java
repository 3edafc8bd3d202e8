package io.redisreplicaset.datanode.replication.master;

/// Enforces `client-output-buffer-limit replica`, which bounds how far a replica may fall behind.
public final class OutputLimitWatch {
    private boolean isAboveSoft;
    private long aboveSoftSinceNanos;

    /// The output buffer limits of a replica.
    ///
    /// @param hardBytes disconnect immediately above this size; 0 for no limit
    /// @param softBytes disconnect after `softNanos` above this size; 0 for no limit
    /// @param backlogBytes the backlog size. Lower limits are raised to it, because they would save no memory and
    ///     could disconnect a replica right after a partial sync
    public record Limits(long hardBytes, long softBytes, long softNanos, long backlogBytes) {
        public Limits withoutSoft() {
            return new Limits(hardBytes, 0, 0, backlogBytes);
        }

        boolean isHard(long bytes) {
            return hardBytes > 0 && bytes > Math.max(hardBytes, backlogBytes);
        }

        boolean isSoft(long bytes) {
            return softBytes > 0 && bytes > Math.max(softBytes, backlogBytes);
        }
    }

    /// Whether the replica must be disconnected.
    ///
    /// @param heldBytes the bytes retained for this replica, including those shared with others
    public boolean isExceeded(long heldBytes, Limits limits, long nowNanos) {
        if (limits.isHard(heldBytes)) {
            return true;
        }
        if (!limits.isSoft(heldBytes)) {
            isAboveSoft = false;
            return false;
        }
        if (!isAboveSoft) {
            isAboveSoft = true;
            aboveSoftSinceNanos = nowNanos;
        }
        return nowNanos - aboveSoftSinceNanos > limits.softNanos();
    }
}
