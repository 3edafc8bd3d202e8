package io.redisreplicaset.datanode.engine.aof;

/// How the disk of the append-only file is doing, and so what becomes of clients' writes.
sealed interface DiskHealth {
    /// Where one job takes longer, writes wait.
    long LATE_NANOS = 2_000_000_000L;

    /// Where one job takes longer, writes are refused.
    long SILENT_NANOS = 10_000_000_000L;

    /// Writes go on.
    record Healthy() implements DiskHealth {}

    /// Writes wait until the disk has caught up.
    record Late() implements DiskHealth {}

    /// Writes are refused, and no reply waits for the disk.
    ///
    /// @param why in plain words
    record Failing(String why) implements DiskHealth {}

    /// @param busyNanos how long the disk has been at its present job
    /// @param refusal why it has refused a job that is not made good yet; empty where there is none
    static DiskHealth of(long busyNanos, String refusal) {
        if (busyNanos > SILENT_NANOS) {
            return new Failing("the disk does not answer");
        }
        if (!refusal.isEmpty()) {
            return new Failing(refusal);
        }
        return busyNanos > LATE_NANOS ? new Late() : new Healthy();
    }
}
