package io.redisreplicaset.datanode.replication.master;

import io.redisreplicaset.datanode.replication.master.FlowControl.Upstream;
import org.jspecify.annotations.Nullable;

/// One replica's part of [FlowControl]: decides whether writers wait for it, and how much lag its [CatchUpThrottle]
/// may allow.
///
/// A replica without progress holds no writes, so it is disconnected once memory and disk are full.
public final class ReplicaThrottle {
    /// Saving or loading a snapshot may take `repl-timeout`, plus its time at 10 MB/s.
    private static final long SNAPSHOT_NANOS_PER_BYTE = 100;

    /// A member that has caught up is relied on. Its lag is what an `Async` failover can lose, and what it must replay
    /// before it can complete a quorum, so it gets only this much of the disk.
    private static final long MAX_MEMBER_DISK_BYTES = 256L << 20;

    /// With [ThrottleScope#AUTO], an outside replica that is too slow for the stream holds writers for this long.
    private static final long MAX_OUTSIDE_CATCH_UP_NANOS = 300_000_000_000L;

    /// The replica's relation to this set.
    public enum Kind {
        MEMBER,
        OUTSIDE,
        /// A client that sent SYNC, such as `redis-cli`.
        TOOL
    }

    /// A replica for which the stream is retained.
    ///
    /// @param lagBytes the part of the stream that it has not been sent
    /// @param memoryBytes the part of `lagBytes` that is not on disk
    /// @param diskCapacityBytes how much of its lag the disk can hold
    /// @param sentBytes all that its connection has been sent
    /// @param hasPendingOutput whether its connection has bytes that the socket has not taken
    public record State(
            Kind kind,
            ReplicaSession session,
            long lagBytes,
            long memoryBytes,
            long diskCapacityBytes,
            long sentBytes,
            boolean hasPendingOutput) {}

    private final CatchUpThrottle catchUp;
    private final ProgressWatch progress;
    private boolean holdsWriters;
    private long largeLimitOffset = Long.MAX_VALUE;

    public ReplicaThrottle(long connectedNanos) {
        catchUp = new CatchUpThrottle(connectedNanos);
        progress = new ProgressWatch(connectedNanos);
    }

    /// Whether writers would wait for this replica rather than overflow its buffer.
    public boolean holdsWriters() {
        return holdsWriters;
    }

    /// The offset that a large write may not cross. There is none once the replica has caught up, or a write larger
    /// than the allowed lag would never run.
    long largeLimitOffset() {
        return largeLimitOffset;
    }

    /// Returns the replication offset at which further writes must wait for this replica.
    long update(Upstream upstream, @Nullable State replica, long nowNanos) {
        holdsWriters =
                replica != null && isProgressing(upstream, replica, nowNanos) && isInScope(upstream.scope(), replica);
        if (replica == null || !holdsWriters) {
            catchUp.suspend();
            largeLimitOffset = Long.MAX_VALUE;
            return Long.MAX_VALUE;
        }
        long lagLimit = catchUp.update(position(upstream, replica, nowNanos), nowNanos);
        largeLimitOffset = catchUp.hasCaughtUp() ? Long.MAX_VALUE : lagLimit;
        return Math.min(lagLimit, diskSpeedLimit(upstream, replica));
    }

    private boolean isProgressing(Upstream upstream, State replica, long nowNanos) {
        ReplicaSession session = replica.session();
        boolean awaitsSnapshot = !session.hasSnapshot() && !replica.hasPendingOutput() && !upstream.isDiskStalled();
        long graceNanos = awaitsSnapshot || session.isLoading(nowNanos)
                ? upstream.replTimeoutNanos() + upstream.dataBytes() * SNAPSHOT_NANOS_PER_BYTE
                : 0;
        return progress.update(replica.sentBytes(), replica.lagBytes() == 0, graceNanos, nowNanos);
    }

    private boolean isInScope(ThrottleScope scope, State replica) {
        return switch (replica.kind()) {
            case MEMBER -> scope != ThrottleScope.NONE;
            case OUTSIDE -> scope == ThrottleScope.ALL || (scope == ThrottleScope.AUTO && hasTimeLeft(replica));
            case TOOL -> scope == ThrottleScope.ALL;
        };
    }

    private boolean hasTimeLeft(State replica) {
        return replica.lagBytes() == 0 || catchUp.catchUpNanos() < MAX_OUTSIDE_CATCH_UP_NANOS;
    }

    /// Once a replica has caught up, a write of any size is admitted, and may fill half of its output buffer.
    private CatchUpThrottle.Position position(Upstream upstream, State replica, long nowNanos) {
        boolean hasCaughtUp = catchUp.hasCaughtUp();
        boolean isMember = replica.kind() == Kind.MEMBER;
        long memoryBytes = hasCaughtUp ? upstream.hardBytes() / 2 : upstream.hardBytes() / 4 * 3;
        long diskBytes =
                Math.min(replica.diskCapacityBytes(), isMember && hasCaughtUp ? MAX_MEMBER_DISK_BYTES : Long.MAX_VALUE);
        boolean isSyncing = !replica.session().isOnline() || replica.session().isLoading(nowNanos);
        return new CatchUpThrottle.Position(
                upstream.streamOffset(),
                replica.lagBytes(),
                memoryBytes + diskBytes,
                replica.sentBytes(),
                isSyncing ? Math.max(1, upstream.dataBytes()) : 0,
                isMember);
    }

    /// Free disk space helps only as fast as the disk writes. Memory is left for the case that it stops.
    private static long diskSpeedLimit(Upstream upstream, State replica) {
        long freeBytes = upstream.hardBytes() / 3 - replica.memoryBytes();
        return freeBytes > 0 || upstream.isSpilling() ? upstream.streamOffset() + freeBytes : Long.MAX_VALUE;
    }
}
