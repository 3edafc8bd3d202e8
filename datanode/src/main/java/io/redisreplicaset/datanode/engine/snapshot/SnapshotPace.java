package io.redisreplicaset.datanode.engine.snapshot;

/// What a snapshot may cost, and what is done while it comes near to that. Pure.
///
/// ```
///   held:   0 ------- a quarter ------------- half ------------------------- all
///           nothing   the reader hurries      writes wait, up to 1 ms a turn   the snapshot ends
/// ```
///
/// @param isHurried the reader gives way to nobody
/// @param delayNanos how long a turn that changed data is to be drawn out
record SnapshotPace(boolean isHurried, long delayNanos) {
    static final long LONGEST_DELAY_NANOS = 1_000_000;

    private static final int HURRY_PART = 4;
    private static final int DELAY_PART = 2;

    /// @param heldBytes memory that only the snapshot still needs
    /// @param budgetBytes what it may hold
    static SnapshotPace of(long heldBytes, long budgetBytes) {
        long free = budgetBytes / DELAY_PART;
        double above = Math.clamp((double) (heldBytes - free) / Math.max(1, budgetBytes - free), 0.0, 1.0);
        return new SnapshotPace(heldBytes > budgetBytes / HURRY_PART, (long) (above * LONGEST_DELAY_NANOS));
    }
}
