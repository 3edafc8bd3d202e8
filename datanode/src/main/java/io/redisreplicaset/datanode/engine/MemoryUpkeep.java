package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.keyspace.Keyspace;

/// Gives memory back that the data doesn't need any more, in slices between the turns of the loop: what emptied
/// databases held, the holes that deleted and replaced values left, and the pages that nothing lies in.
final class MemoryUpkeep {
    /// What it may take of one turn.
    private static final long SLICE_NANOS = 500_000;

    /// Holes of one part in so many are left alone, and so are a few megabytes.
    private static final int TOLERATED_PART = 10;

    private static final long TOLERATED_BYTES = 16L << 20;

    /// To look for holes costs a walk over all keys.
    private static final long PAUSE_NANOS = 5_000_000_000L;

    private final Keyspace keyspace;
    private final MemoryUse use;
    private final Clock clock;
    private long nextLookNanos;

    MemoryUpkeep(EngineCore core) {
        this.keyspace = core.keyspace();
        this.use = core.memoryUse();
        this.clock = core.clock();
        this.nextLookNanos = core.clock().nanos() + PAUSE_NANOS;
    }

    /// Looks for holes, now and then.
    void tick(long nowNanos) {
        long used = keyspace.memory().usedBytes();
        boolean hasHoles = keyspace.memory().takenBytes() > used + used / TOLERATED_PART + TOLERATED_BYTES;
        if (((hasHoles && nowNanos - nextLookNanos >= 0) || use.isFullOfHoles()) && !isFreeing()) {
            nextLookNanos = nowNanos + PAUSE_NANOS;
            keyspace.beginCompaction();
        }
    }

    /// While a snapshot runs, what is freed only counts against its budget, and free pages are wanted for its images.
    boolean hasWork() {
        return !keyspace.memory().hasSnapshot()
                && (isFreeing() || keyspace.memory().isUntidy());
    }

    private boolean isFreeing() {
        return keyspace.hasRemains() || keyspace.isCompacting();
    }

    void endOfTurn() {
        if (!hasWork()) {
            return;
        }
        long deadline = clock.nanos() + SLICE_NANOS;
        do {
            if (keyspace.hasRemains()) {
                keyspace.freeRemains();
            } else if (keyspace.isCompacting()) {
                keyspace.compact();
            } else {
                keyspace.memory().tidy();
            }
        } while (hasWork() && clock.nanos() - deadline < 0);
    }
}
