package io.redisreplicaset.datanode.engine.aof;

/// Estimates the most memory that the replay of an AOF needs, if that is more than the data node has.
///
/// A replay that runs out of memory discards its data and goes on, only to measure. The discarded bytes count until
/// the next FLUSHALL. A key that is written again after it was discarded counts twice, so the estimate errs upwards.
final class MemoryPeak {
    private long discardedBytes;
    private long peakBytes;
    private boolean hasDiscarded;
    private boolean isKnown;

    /// Starts a replay from the first file.
    void begin() {
        discardedBytes = 0;
        hasDiscarded = false;
    }

    void used(long bytes) {
        peakBytes = Math.max(peakBytes, discardedBytes + bytes);
    }

    void discarded(long bytes) {
        used(bytes);
        discardedBytes += bytes;
        hasDiscarded = true;
    }

    void flushed() {
        discardedBytes = 0;
    }

    /// Records that a replay has measured all files.
    void finish() {
        isKnown = true;
    }

    /// Whether the replay lacks data, and must fail in the end.
    boolean hasDiscarded() {
        return hasDiscarded;
    }

    /// Whether an earlier replay has measured all files, so that this one need not.
    boolean isKnown() {
        return isKnown;
    }

    long bytes() {
        return peakBytes;
    }
}
