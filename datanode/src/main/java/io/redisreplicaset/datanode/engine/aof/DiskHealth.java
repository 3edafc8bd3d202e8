package io.redisreplicaset.datanode.engine.aof;

/// The health of the AOF disk, which decides whether client writes proceed, wait or fail.
sealed interface DiskHealth {
    /// Client writes wait once a disk job has taken this long.
    long LATE_NANOS = 2_000_000_000L;

    /// Client writes are rejected once a disk job has taken this long.
    long SILENT_NANOS = 10_000_000_000L;

    /// Writes proceed normally.
    record Healthy() implements DiskHealth {}

    /// Writes wait until the disk has caught up.
    record Late() implements DiskHealth {}

    /// Writes are rejected, and no reply waits for the disk.
    ///
    /// @param why the reason, for error messages
    record Failing(String why) implements DiskHealth {}

    /// Classifies the disk as healthy, late or failing.
    ///
    /// @param busyNanos how long the current disk job has been running
    /// @param refusal the unresolved disk error; empty if there is none
    static DiskHealth of(long busyNanos, String refusal) {
        if (busyNanos > SILENT_NANOS) {
            return new Failing("the disk is not responding");
        }
        if (!refusal.isEmpty()) {
            return new Failing(refusal);
        }
        return busyNanos > LATE_NANOS ? new Late() : new Healthy();
    }
}
