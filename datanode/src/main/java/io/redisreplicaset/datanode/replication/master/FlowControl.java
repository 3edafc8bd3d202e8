package io.redisreplicaset.datanode.replication.master;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Replication's flow control: computes the one offset at which writes wait. It is the lowest of the [CommitWindow] and
/// each replica's [ReplicaThrottle]. On a replica with sub-replicas, the upstream's writes wait there.
public final class FlowControl {
    /// New writes wait once unacknowledged ones fill 1/4 of the replica output buffer limit. The threshold is low
    /// because a single large write can add another 1/2.
    private static final int WINDOW_DIVISOR = 4;

    /// The window never shrinks below this for lack of memory, so that writes still overlap their round trips.
    private static final long MIN_WINDOW_BYTES = 1 << 20;

    /// Stands for "no limit". Unlike `Long.MAX_VALUE`, it can be added to a replication offset without overflow.
    private static final long MAX_LIMIT_BYTES = 1L << 50;

    /// An attached replica.
    public interface Replica {
        ReplicaThrottle throttle();

        /// Null while no stream is retained for it.
        ReplicaThrottle.@Nullable State flowState();
    }

    /// The data node that sends the stream.
    ///
    /// @param dataBytes the memory of its data set, as an estimate of the RDB's size
    /// @param maxBufferBytes how much of the stream its memory can hold, whatever `limits` allow
    /// @param isSpilling whether a write to the disk backlog is about to free memory
    public record Upstream(
            long streamOffset,
            long dataBytes,
            OutputLimitWatch.Limits limits,
            long maxBufferBytes,
            ThrottleScope scope,
            long replTimeoutNanos,
            boolean isDiskStalled,
            boolean isSpilling) {
        long hardBytes() {
            return Math.min(
                    MAX_LIMIT_BYTES, Math.min(maxBufferBytes, Math.max(limits.hardBytes(), limits.backlogBytes())));
        }

        long softBytes() {
            return limits.softBytes() == 0
                    ? hardBytes()
                    : Math.min(hardBytes(), Math.max(limits.softBytes(), limits.backlogBytes()));
        }
    }

    /// The commit state of a master in a quorum mode.
    ///
    /// @param startOffset the offset at which it was promoted, from which it counts until the first acks arrive
    /// @param timeoutNanos how long writes wait at the limit without any commit, before they are refused
    /// @param isNewMaster whether its replicas may still be connecting, in which case no write is refused
    /// @param spareBytes the memory that further uncommitted writes may take; negative in a shortage
    public record Quorum(
            long commitOffset, long startOffset, long timeoutNanos, boolean isNewMaster, long spareBytes) {}

    /// The limits until the next update. An offset of `Long.MAX_VALUE` is no limit.
    ///
    /// @param limitOffset the offset at which writes wait
    /// @param largeLimitOffset the offset that a large write may not cross
    /// @param refusesWrites whether writes fail instead of waiting, because the quorum is stuck
    /// @param holdingAll the replica whose limit the stream has reached, if any
    /// @param holdingLarge the replica that sets `largeLimitOffset`, if any
    public record Decision<R>(
            long limitOffset,
            long largeLimitOffset,
            boolean refusesWrites,
            @Nullable R holdingAll,
            @Nullable R holdingLarge) {}

    private final CommitWindow window = new CommitWindow();

    /// @param quorum null unless this is a master in a quorum mode
    public <R extends Replica> Decision<R> update(
            Upstream upstream, List<R> replicas, @Nullable Quorum quorum, long nowNanos) {
        long limit = Long.MAX_VALUE;
        long largeLimit = Long.MAX_VALUE;
        R holdingAll = null;
        R holdingLarge = null;
        for (int i = 0; i < replicas.size(); i++) {
            R replica = replicas.get(i);
            ReplicaThrottle throttle = replica.throttle();
            long replicaLimit = throttle.update(upstream, replica.flowState(), nowNanos);
            if (replicaLimit < limit) {
                limit = replicaLimit;
                holdingAll = limit <= upstream.streamOffset() ? replica : null;
            }
            if (throttle.largeLimitOffset() < largeLimit) {
                largeLimit = throttle.largeLimitOffset();
                holdingLarge = replica;
            }
        }
        boolean refusesWrites = false;
        if (quorum != null) {
            long base = Math.max(quorum.commitOffset(), quorum.startOffset());
            long affordableBytes = Math.max(MIN_WINDOW_BYTES, upstream.streamOffset() - base + quorum.spareBytes());
            long windowBytes = Math.min(upstream.softBytes() / WINDOW_DIVISOR, affordableBytes);
            limit = Math.min(limit, window.update(upstream.streamOffset(), base, windowBytes, nowNanos));
            refusesWrites = window.stuckNanos(nowNanos) > quorum.timeoutNanos() && !quorum.isNewMaster();
        }
        return new Decision<>(limit, largeLimit, refusesWrites, holdingAll, holdingLarge);
    }
}
