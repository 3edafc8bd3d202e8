package io.redisreplicaset.datanode.engine.snapshot;

/// Throttles writes as a snapshot's copy-on-write memory nears its budget. Has no side effects.
///
/// ```
///   used:  0 --------- 1/4 ------------------- 1/2 ------------------------------- whole budget
///          no action   snapshot never yields   writes wait up to 1 ms/iteration    snapshot is aborted
/// ```
///
/// @param isHurried whether the snapshot thread stops yielding the CPU
/// @param delayNanos the delay added to an event-loop iteration that modified data
record SnapshotThrottle(boolean isHurried, long delayNanos) {
    static final long LONGEST_DELAY_NANOS = 1_000_000;

    private static final int HURRY_PART = 4;
    private static final int DELAY_PART = 2;

    /// Computes the throttling for the current use of copy-on-write memory.
    ///
    /// @param heldBytes the snapshot's current copy-on-write memory
    /// @param budgetBytes the limit for that memory
    static SnapshotThrottle of(long heldBytes, long budgetBytes) {
        long free = budgetBytes / DELAY_PART;
        double above = Math.clamp((double) (heldBytes - free) / Math.max(1, budgetBytes - free), 0.0, 1.0);
        return new SnapshotThrottle(heldBytes > budgetBytes / HURRY_PART, (long) (above * LONGEST_DELAY_NANOS));
    }
}
