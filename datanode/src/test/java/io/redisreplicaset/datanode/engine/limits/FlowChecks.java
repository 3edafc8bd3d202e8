package io.redisreplicaset.datanode.engine.limits;

import static io.redisreplicaset.datanode.engine.limits.FlowScenario.MIB;
import static io.redisreplicaset.datanode.engine.limits.FlowScenario.MILLISECOND;
import static io.redisreplicaset.datanode.engine.limits.FlowScenario.SECOND;
import static io.redisreplicaset.datanode.engine.limits.FlowScenario.bytesIn;
import static io.redisreplicaset.datanode.engine.limits.FlowScenario.nanosFor;

import io.redisreplicaset.datanode.engine.limits.FlowScenario.Event;
import io.redisreplicaset.datanode.replication.master.ReplicaThrottle.Kind;
import org.jspecify.annotations.Nullable;

/// What users need from flow control, checked in each step of [FlowSim]. No limit refers to a production constant, so
/// that changing one does not change the checks.
final class FlowChecks {
    private static final long MAX_WAIT_NANOS = 100 * MILLISECOND;

    /// How long a fault, or a script during a full sync, may stop writes.
    private static final long MAX_STOP_NANOS = 4 * SECOND;

    /// The period over which the rate of writes is measured.
    private static final long WINDOW_NANOS = 10 * SECOND;

    private static final long GAIN_NANOS = 30 * SECOND;
    private static final long MAX_OUTSIDE_NANOS = 300 * SECOND;
    private static final long MAX_MEMBER_DISK_BYTES = 256 * MIB;
    private static final long CAUGHT_UP_BYTES = 64 * 1024;
    private static final long MAX_RUN_NANOS = 3600 * SECOND;

    /// The outcome of a step's writes.
    ///
    /// @param smallBytes the small writes that ran
    /// @param isRefused whether writes failed with -NOREPLICAS
    /// @param isSpilling whether the disk backlog is storing bytes, and has more to store
    /// @param snapshot null if none is running
    record Step(
            long smallBytes,
            boolean isRefused,
            boolean isSpilling,
            long streamOffset,
            long commitOffset,
            @Nullable FlowSnapshot snapshot) {}

    private final FlowScenario scenario;
    private long now;
    private long waitingSinceNanos;
    private long windowNanos;
    private long windowBytes;
    private long largestWriteBytes;
    private long spillWaitNanos;
    private boolean hasOutlastedThrottle;

    /// Whether a script exceeded a full sync's allowed lag, or ran when writes were already slowed for that sync.
    private boolean hasScriptOverdrawn;

    // The replica's present connection. After a stall, it has to catch up anew.
    private long connectedNanos;
    private long lagBytes;
    private long lagAtEventBytes;
    private boolean isOnline;
    private long stalledNanos;
    private long slowedInStallNanos;
    private boolean hasLostGround;
    private boolean hasCaughtUp;
    private long catchUpSinceNanos;
    private long catchUpBytes;
    private long slowedNanos;

    FlowChecks(FlowScenario scenario) {
        this.scenario = scenario;
    }

    boolean isFinished() {
        boolean staysBehind = scenario.kind() == Kind.OUTSIDE && now - catchUpSinceNanos > 2 * MAX_OUTSIDE_NANOS;
        return now > scenario.eventEndNanos() + 2 * WINDOW_NANOS
                && (hasCaughtUp || staysBehind || hasOutlastedThrottle);
    }

    /// @param replica null while it is disconnected
    void beforeWrites(@Nullable FlowReplica replica, long nowNanos) {
        now = nowNanos;
        require(now < MAX_RUN_NANOS, "the run does not end");
        connectedNanos = replica == null ? now : connectedNanos;
        lagBytes = replica == null ? 0 : replica.lagBytes();
        if (replica == null || now - FlowSim.STEP_NANOS < scenario.eventNanos()) {
            lagAtEventBytes = lagBytes;
        }
        isOnline = replica != null && replica.isOnline();
        stalledNanos = replica == null ? 0 : replica.stalledNanos(now);
        slowedInStallNanos = stalledNanos == 0 ? 0 : slowedInStallNanos;
        hasLostGround = now > 0 && (hasLostGround || !isOnline || lagBytes > catchUpBytes);
        boolean isStreaming = isOnline && stalledNanos < MAX_STOP_NANOS;
        hasCaughtUp = isStreaming && (hasCaughtUp || lagBytes <= CAUGHT_UP_BYTES);
        if (now == 0 || !isStreaming || lagBytes <= CAUGHT_UP_BYTES) {
            catchUpSinceNanos = now;
            catchUpBytes = lagBytes;
            slowedNanos = 0;
        }
    }

    /// Others may wait while the replica receives a large write twice over, but only once it has caught up. A script
    /// cannot be foreseen, and may stop them during a full sync too.
    void wroteLarge() {
        largestWriteBytes = scenario.largeBytes();
        boolean isScript = scenario.event() == Event.SCRIPT;
        long allowedBytes = allowedLagInSyncBytes();
        boolean isThrottled = lagBytes >= allowedBytes / 3 * 2 - MIB;
        hasScriptOverdrawn = isScript && !isOnline && (isThrottled || lagBytes + largestWriteBytes >= allowedBytes);
        long stopNanos = nanosFor(largestWriteBytes, FlowSim.FAST_RATE)
                + (isScript || hasCaughtUp ? 2 * nanosFor(largestWriteBytes, scenario.linkRate()) : 0)
                + (isScript && !isOnline ? MAX_STOP_NANOS : 0);
        waitingSinceNanos = Math.max(waitingSinceNanos, now + stopNanos);
        startWindow(waitingSinceNanos);
    }

    void afterWrites(Step step) {
        if (hasScriptExhaustedSnapshot(step)) {
            waitingSinceNanos = Math.max(waitingSinceNanos, now);
            startWindow(waitingSinceNanos);
        }
        writesDoNotStop(step);
        writesGetMoreThanATrickle(step);
        writesAreNotSlowedWithoutNeed(step);
        buffersStayBounded(step);
        aMemberCatchesUp();
    }

    /// A snapshot outranks writes, and frees no memory before it ends. After a script has taken all of it, any further
    /// write would be at the snapshot's expense.
    private boolean hasScriptExhaustedSnapshot(Step step) {
        FlowSnapshot snapshot = step.snapshot();
        return scenario.event() == Event.SCRIPT
                && snapshot != null
                && !snapshot.isStalled()
                && snapshot.spareBytes(step.streamOffset()) < -FlowSnapshot.RESERVE_BYTES;
    }

    private void writesDoNotStop(Step step) {
        require(!step.isRefused() || scenario.isIn(Event.QUORUM_LOST, now), "writes are refused despite a quorum");
        if (step.smallBytes() > 0 || step.isRefused() || scenario.writeRate(now) == 0) {
            waitingSinceNanos = Math.max(waitingSinceNanos, now);
            spillWaitNanos = 0;
        } else if (step.isSpilling()) {
            // A disk that begins to spill can find the output buffer full. Writes wait while it stores that.
            spillWaitNanos += FlowSim.STEP_NANOS;
            windowNanos += FlowSim.STEP_NANOS;
        }
        long spillNanos = Math.min(spillWaitNanos, nanosFor(scenario.hardBytes(), scenario.diskRate()));
        require(now - waitingSinceNanos <= maxWaitNanos() + spillNanos + stopNanosOfEvent(), "writes have stopped");
    }

    /// At the lowest rate that a long full sync may leave, one small write takes longer than [#MAX_WAIT_NANOS].
    private long maxWaitNanos() {
        return Math.max(MAX_WAIT_NANOS, isOnline ? 0 : nanosFor(FlowSim.SMALL_WRITE_BYTES, minRateInSync()));
    }

    private long minRateInSync() {
        return scenario.hardBytes() * SECOND / scenario.syncNanos() / 100;
    }

    private long stopNanosOfEvent() {
        if (!scenario.isDisturbed(now) && !scenario.isDisturbed(waitingSinceNanos)) {
            return 0;
        }
        return switch (scenario.event()) {
            case NONE, LARGE_WRITES, SCRIPT, LULL, SAVE, PAUSE, BURSTS, FREEZE, TRICKLE, DISK_FREED, DISK_FAILS -> 0;
            case LIMIT_LOWERED -> leavesLittleAllowedLag() ? MAX_STOP_NANOS : 0;
            case DISK_HANGS -> MAX_STOP_NANOS;
            case QUORUM_LOST -> FlowSim.QUORUM_TIMEOUT_NANOS;
        };
    }

    /// A full sync spreads what a lowered limit leaves, however little. If it leaves nothing, writes do not wait.
    private boolean leavesLittleAllowedLag() {
        long allowedBytes = allowedLagInSyncBytes();
        return lagAtEventBytes < allowedBytes && lagBytes > allowedBytes / 6 * 5;
    }

    private long allowedLagInSyncBytes() {
        return scenario.limits(now).hardBytes() / 4 * 3 + scenario.diskBytes();
    }

    /// Writers get 1/8 of the slower of their own rate and the replica's, or 1/100 of an output buffer spread evenly
    /// over the full sync. A limit that is lowered during the sync can leave nothing to spread.
    private void writesGetMoreThanATrickle(Step step) {
        windowBytes += step.smallBytes();
        boolean isLowered = scenario.event() == Event.LIMIT_LOWERED && now >= scenario.eventNanos();
        if (scenario.isIn(Event.QUORUM_LOST, now) || scenario.isIn(Event.LULL, now) || (isLowered && !isOnline)) {
            startWindow(now);
        } else if (now - windowNanos >= WINDOW_NANOS) {
            long streamBytes = bytesIn(WINDOW_NANOS, Math.min(scenario.writeRate(), scenario.linkRate())) / 8;
            long syncBytes = bytesIn(WINDOW_NANOS, minRateInSync());
            require(windowBytes >= Math.min(streamBytes, syncBytes), "writes get only a trickle");
            startWindow(now);
        }
    }

    private void startWindow(long nanos) {
        windowNanos = nanos;
        windowBytes = 0;
    }

    private void writesAreNotSlowedWithoutNeed(Step step) {
        boolean isSaving = step.snapshot() != null && !step.snapshot().isStalled();
        if (step.smallBytes() == bytesIn(FlowSim.STEP_NANOS, scenario.writeRate(now))
                || isSaving
                || step.isSpilling()
                || scenario.isIn(Event.QUORUM_LOST, now)) {
            return;
        }
        writesDoNotWaitForAStalledReplica();
        if (scenario.isDisturbed(now)) {
            return;
        }
        require(
                hasLostGround || (scenario.kind() == Kind.MEMBER && now >= GAIN_NANOS),
                "writes wait for a replica that is catching up by itself");
        require(!isOnline || lagBytes > CAUGHT_UP_BYTES, "writes wait for a replica that has caught up");
        require(
                isOnline || lagBytes > (scenario.hardBytes() / 2 + scenario.diskBytes(now)) / 3,
                "writes wait for a full sync while the backlog is mostly empty");
        slowedNanos += isOnline && scenario.kind() == Kind.OUTSIDE ? FlowSim.STEP_NANOS : 0;
        require(slowedNanos <= MAX_OUTSIDE_NANOS + SECOND, "an outside replica slows writes for too long");
    }

    /// What the replica received before the stall can count as progress once more. So does each MiB of a trickle.
    private void writesDoNotWaitForAStalledReplica() {
        if (stalledNanos > 2 * MAX_STOP_NANOS + MAX_WAIT_NANOS) {
            slowedInStallNanos += FlowSim.STEP_NANOS;
            long periods =
                    scenario.event() == Event.TRICKLE ? 1 + bytesIn(stalledNanos, FlowSim.TRICKLE_RATE) / MIB : 0;
            require(slowedInStallNanos <= periods * MAX_STOP_NANOS, "writes wait for a stalled replica");
        }
    }

    private void buffersStayBounded(Step step) {
        long uncommittedBytes = step.streamOffset() - step.commitOffset();
        long allowedBytes = Math.min(scenario.hardBytes() / 4, scenario.uncommittedBytes());
        require(
                !scenario.isQuorum() || uncommittedBytes <= allowedBytes + largestWriteBytes + MIB,
                "too many writes are uncommitted");
        FlowSnapshot snapshot = step.snapshot();
        require(
                snapshot == null
                        || snapshot.isStalled()
                        || snapshot.spareBytes(step.streamOffset())
                                >= -FlowSnapshot.RESERVE_BYTES - 2 * largestWriteBytes - MIB,
                "a snapshot that makes progress has run out of memory");
        require(
                !hasCaughtUp
                        || scenario.kind() != Kind.MEMBER
                        || lagBytes <= MAX_MEMBER_DISK_BYTES + scenario.hardBytes() + largestWriteBytes,
                "a member that had caught up has fallen too far behind");
    }

    /// It may lose ground for 30 s, and then gains at half of its speed. One that gains 1/16 in each 30 s by itself
    /// needs at most 16 such periods. While it pauses, writers may use the rest of the backlog.
    private void aMemberCatchesUp() {
        if (isOnline && !hasCaughtUp && scenario.kind() == Kind.MEMBER) {
            long bytes = catchUpBytes + bytesIn(GAIN_NANOS, scenario.writeRate()) + largestWriteBytes;
            if (scenario.event() == Event.PAUSE || scenario.event() == Event.BURSTS) {
                bytes += scenario.hardBytes() + scenario.diskBytes();
            }
            long gainNanos = scenario.writeRate() < scenario.linkRate() ? 17 * GAIN_NANOS : GAIN_NANOS;
            require(
                    now - catchUpSinceNanos <= gainNanos + 4 * nanosFor(bytes, scenario.linkRate()),
                    "a member does not catch up");
        }
    }

    /// The replica may have to start over only for a fault during its connection, for a script or a lowered limit that
    /// overdraws its full sync, or as an outside replica that has used up its time.
    void disconnected() {
        hasOutlastedThrottle |= scenario.kind() == Kind.OUTSIDE && now - catchUpSinceNanos >= MAX_OUTSIDE_NANOS;
        boolean hasMetEvent =
                now + FlowSim.STEP_NANOS >= scenario.eventNanos() && connectedNanos <= scenario.eventEndNanos();
        boolean isExcused = switch (scenario.event()) {
            case NONE, LARGE_WRITES, LULL, SAVE, PAUSE, BURSTS, DISK_FREED -> false;
            case SCRIPT -> hasMetEvent && hasScriptOverdrawn;
            case LIMIT_LOWERED -> hasMetEvent && !isOnline;
            case FREEZE, TRICKLE, QUORUM_LOST, DISK_HANGS, DISK_FAILS -> hasMetEvent;
        };
        require(isExcused || hasOutlastedThrottle, "a replica that keeps reading needs another full sync");
    }

    void fastMemberDisconnected() {
        require(scenario.isIn(Event.QUORUM_LOST, now), "the fast member is disconnected");
    }

    private void require(boolean condition, String failure) {
        if (!condition) {
            throw new AssertionError(failure + " at " + now / MILLISECOND + " ms");
        }
    }
}
