package io.redisreplicaset.datanode.replication.backlog;

import org.jspecify.annotations.Nullable;

/// Measures the free space periodically, and derives the size that the segments may have.
final class DiskBudget {
    /// A smaller disk backlog would add nothing to the one in memory.
    private static final long MIN_BYTES = 8L * SegmentStore.CHUNK_BYTES;

    private static final long INTERVAL_NANOS = 1_000_000_000;

    /// With less spare space than another file can take in that interval, every tick measures.
    private static final long TIGHT_BYTES = 1 << 30;

    private final SegmentStore store;
    private @Nullable DiskSpace space;
    private boolean isMeasuring;
    private long measuredNanos;
    private long retainedBytes;
    private long grantedBytes;
    private boolean lacksSpace;

    DiskBudget(SegmentStore store) {
        this.store = store;
    }

    /// @param isNeeded whether a replica lags. Its space is then taken back only if the disk runs out.
    void update(BacklogLimits limits, long usedBytes, boolean isNeeded, long nowNanos) {
        DiskSpace last = space;
        boolean isDue = last == null
                || nowNanos - measuredNanos >= INTERVAL_NANOS
                || (usedBytes > 0 && last.spareBytes(limits) - usedBytes < TIGHT_BYTES);
        if (isDue && !isMeasuring && limits.diskBytes() > 0) {
            isMeasuring = true;
            measuredNanos = nowNanos;
            store.measure(measured -> {
                isMeasuring = false;
                space = measured;
                derive(measured, limits, isNeeded);
            });
        }
        if (space != null) {
            derive(space, limits, isNeeded);
        }
    }

    private void derive(DiskSpace measured, BacklogLimits limits, boolean isNeeded) {
        retainedBytes = measured.budgetBytes(limits);
        long bytes = isNeeded ? Math.clamp(grantedBytes, retainedBytes, measured.ceilingBytes(limits)) : retainedBytes;
        grantedBytes = bytes < MIN_BYTES ? 0 : bytes;
        lacksSpace = grantedBytes == 0 && measured.wantedBytes(limits) >= MIN_BYTES;
    }

    /// The size up to which segments are kept for replicas that may return.
    long retainedBytes() {
        return retainedBytes;
    }

    /// The size up to which segments are kept for connected replicas; 0 if the disk is not used.
    long grantedBytes() {
        return grantedBytes;
    }

    /// The size that leaves space for a snapshot that begins now.
    long bytesBesideSnapshot(BacklogLimits limits) {
        return space == null ? 0 : Math.max(0, space.spareBytes(limits) - limits.snapshotBytes());
    }

    boolean lacksSpace() {
        return lacksSpace;
    }
}
