package io.redisreplicaset.datanode.engine.slots;

/// Slows writes to migrating slots when they would keep the migration from finishing. Pure.
///
/// During the snapshot scan, the backlog of changes may grow from 1/4 of its limit towards the limit as the scan
/// advances. Afterwards it must shrink by one byte for every two that are sent.
final class ChangeThrottle {
    /// Waiting writes are let through at least this often. Each time, whole pipelines exceed the allowance, so a much
    /// shorter interval would let them fill the buffer.
    static final long MAX_DELAY_NANOS = 500_000_000;

    /// Writes do not wait for a migration that has sent nothing for this long.
    static final long STALLED_NANOS = 1_000_000_000;

    private final long limitBytes;
    private final long estimatedBytes;
    private long allowedBytes;
    private long lastSentBytes;
    private long lastSentNanos;
    private long lastOpenNanos;
    private boolean wasScanning = true;

    /// @param estimatedBytes roughly what the scan will send
    ChangeThrottle(long limitBytes, long estimatedBytes) {
        this.limitBytes = limitBytes;
        this.estimatedBytes = Math.max(limitBytes, estimatedBytes);
    }

    /// Returns whether writes must wait now.
    boolean update(boolean isScanning, long sentBytes, long backlogBytes, long nowNanos) {
        if (isScanning) {
            double progress = (double) sentBytes / (sentBytes + estimatedBytes);
            allowedBytes = (long) (limitBytes * (1 + 3 * progress) / 4);
        } else if (wasScanning) {
            allowedBytes = backlogBytes + SlotExport.WINDOW_BYTES;
        } else {
            allowedBytes = Math.max(SlotExport.CAUGHT_UP_BYTES, allowedBytes - (sentBytes - lastSentBytes) / 2);
        }
        wasScanning = isScanning;
        if (sentBytes != lastSentBytes) {
            lastSentBytes = sentBytes;
            lastSentNanos = nowNanos;
        }
        boolean delays = backlogBytes > allowedBytes
                && nowNanos - lastSentNanos < STALLED_NANOS
                && nowNanos - lastOpenNanos < MAX_DELAY_NANOS;
        if (!delays) {
            lastOpenNanos = nowNanos;
        }
        return delays;
    }
}
