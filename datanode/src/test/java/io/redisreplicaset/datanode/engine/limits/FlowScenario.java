package io.redisreplicaset.datanode.engine.limits;

import io.redisreplicaset.datanode.replication.master.OutputLimitWatch;
import io.redisreplicaset.datanode.replication.master.ReplicaThrottle.Kind;
import java.util.SplittableRandom;

/// What one seed of [FlowSim] runs: a master with a fast member, and one more replica that the [Event] is about.
/// Rates are in bytes per second.
///
/// @param isDiskless whether the RDB is sent while it is saved, rather than afterwards
/// @param writeRate what clients write in small commands if nothing delays them
/// @param linkRate what the replica can receive
/// @param rdbBytes the real size of the RDB, which the master estimates as `dataBytes`
/// @param spareBytes the memory that a snapshot's copy-on-write and the stream can use
/// @param diskBytes the size of the disk backlog; 0 without one
/// @param eventNanos when the event begins
/// @param eventLengthNanos how long it lasts, if it ends
/// @param largeBytes the size of a large write or a script's writes
/// @param uncommittedBytes the memory that writes may take while they await a quorum
record FlowScenario(
        Event event,
        Start start,
        Kind kind,
        boolean isQuorum,
        boolean isDiskless,
        long writeRate,
        long linkRate,
        long dataBytes,
        long rdbBytes,
        long loadNanos,
        long hardBytes,
        long spareBytes,
        long diskBytes,
        long diskRate,
        long eventNanos,
        long eventLengthNanos,
        long largeBytes,
        long uncommittedBytes) {
    static final long MIB = 1 << 20;
    static final long MILLISECOND = 1_000_000;
    static final long SECOND = 1_000_000_000;

    /// How the replica begins.
    enum Start {
        FULL_SYNC,
        /// A partial resync, with 4/5 of the disk backlog to catch up on.
        FAR_BEHIND,
        CAUGHT_UP
    }

    enum Event {
        NONE,
        /// A client sends a large write every second.
        LARGE_WRITES,
        /// A script writes much at once, which no limit can foresee.
        SCRIPT,
        /// Clients write nothing.
        LULL,
        /// BGSAVEs run, one after the other.
        SAVE,
        /// The replica reads nothing for less than the 4 s after which it counts as stalled.
        PAUSE,
        /// The replica reads the stream only half of the time, at twice its rate.
        BURSTS,
        /// The replica's process is stopped.
        FREEZE,
        /// The replica's link carries only 50 KB/s.
        TRICKLE,
        /// Both replicas freeze.
        QUORUM_LOST,
        DISK_HANGS,
        /// The disk backlog is deleted, and begins again when the event ends.
        DISK_FAILS,
        /// The disk has no space for a backlog until the event begins.
        DISK_FREED,
        /// CONFIG SET lowers the output buffer limit by 1/4.
        LIMIT_LOWERED
    }

    static FlowScenario of(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Event event = Event.values()[Math.floorMod(seed, Event.values().length)];
        Start start =
                pick(random, Start.FULL_SYNC, Start.FULL_SYNC, Start.FULL_SYNC, Start.FAR_BEHIND, Start.CAUGHT_UP);
        boolean needsDisk = start == Start.FAR_BEHIND
                || event == Event.DISK_HANGS
                || event == Event.DISK_FAILS
                || event == Event.DISK_FREED;
        long linkRate = between(random, 4 * MIB, 100 * MIB);
        long writeRate = (long) (linkRate * pick(random, 0.2, 0.7, 0.98, 1.5, 4.0));
        long transferNanos = between(random, 2 * SECOND, 40 * SECOND);
        long rdbBytes = bytesIn(transferNanos, linkRate);
        long hardBytes = between(random, 32 * MIB, 256 * MIB);
        boolean loadsSlowly = transferNanos > 20 * SECOND && random.nextInt(4) == 0;
        long loadNanos = loadsSlowly
                ? FlowSim.REPL_TIMEOUT_NANOS + nanosFor(rdbBytes, 20 * MIB)
                : between(random, transferNanos / 4, 2 * transferNanos);
        return new FlowScenario(
                event,
                start,
                pick(random, Kind.MEMBER, Kind.MEMBER, Kind.OUTSIDE),
                event == Event.QUORUM_LOST || random.nextBoolean(),
                random.nextBoolean(),
                writeRate,
                linkRate,
                rdbBytes * pick(random, 1, 1, 2, 50),
                rdbBytes,
                loadNanos,
                hardBytes,
                between(random, 2 * hardBytes, 8 * hardBytes),
                needsDisk || random.nextBoolean() ? between(random, 64 * MIB, 300 * linkRate) : 0,
                (long) (writeRate * pick(random, 0.5, 4.0, 4.0)),
                random.nextLong(SECOND, 3 * (transferNanos + loadNanos) / 2),
                event == Event.PAUSE
                        ? between(random, SECOND / 2, 3 * SECOND)
                        : between(random, 5 * SECOND, 80 * SECOND),
                between(random, hardBytes / 8, hardBytes / 2),
                between(random, 2 * MIB + bytesIn(2 * FlowSim.STEP_NANOS, writeRate), hardBytes));
    }

    @SafeVarargs
    private static <T> T pick(SplittableRandom random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /// Each order of magnitude is equally likely.
    private static long between(SplittableRandom random, long min, long max) {
        return (long) (min * Math.pow((double) max / min, random.nextDouble()));
    }

    static long bytesIn(long nanos, long rate) {
        return (long) ((double) rate * nanos / SECOND);
    }

    static long nanosFor(long bytes, long rate) {
        return (long) ((double) bytes * SECOND / rate);
    }

    /// Whether `expected` is this scenario's event, and has begun but not ended.
    boolean isIn(Event expected, long nowNanos) {
        return event == expected && nowNanos >= eventNanos && nowNanos < eventEndNanos();
    }

    /// Whether the event may be a reason to slow writes.
    boolean isDisturbed(long nowNanos) {
        return switch (event) {
            case NONE, LULL, SAVE, DISK_FREED -> false;
            case BURSTS -> true;
            case LARGE_WRITES, SCRIPT, LIMIT_LOWERED -> nowNanos >= eventNanos;
            case PAUSE, FREEZE, TRICKLE, QUORUM_LOST, DISK_HANGS, DISK_FAILS -> isIn(event, nowNanos);
        };
    }

    long writeRate(long nowNanos) {
        return isIn(Event.LULL, nowNanos) ? 0 : writeRate;
    }

    /// The size of the disk backlog at this time.
    long diskBytes(long nowNanos) {
        boolean hasNone = isIn(Event.DISK_FAILS, nowNanos) || (event == Event.DISK_FREED && nowNanos < eventNanos);
        return hasNone ? 0 : diskBytes;
    }

    long eventEndNanos() {
        return eventNanos + eventLengthNanos;
    }

    /// The time of a full sync, including its load.
    long syncNanos() {
        return (isDiskless ? 1 : 2) * nanosFor(rdbBytes, linkRate) + loadNanos;
    }

    /// The default `client-output-buffer-limit replica`, with the hard limit of a smaller pod.
    OutputLimitWatch.Limits limits(long nowNanos) {
        boolean isLowered = event == Event.LIMIT_LOWERED && nowNanos >= eventNanos;
        return new OutputLimitWatch.Limits(isLowered ? hardBytes / 4 * 3 : hardBytes, 64 * MIB, 60 * SECOND, MIB);
    }
}
