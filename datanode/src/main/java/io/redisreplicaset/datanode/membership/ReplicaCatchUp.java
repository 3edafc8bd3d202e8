package io.redisreplicaset.datanode.membership;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Tracks whether a replica has caught up with its master since its link last came up.
///
/// Under steady writes their offsets are never equal, so catching up is measured in rounds. Each round's target is the
/// master's position from a heartbeat reply, and the replica has caught up if it gets there before the next round. That
/// bounds its lag in time, at any write rate. The result lasts as long as the link, so that a burst of writes does not
/// make all replicas unready.
final class ReplicaCatchUp {
    /// A round ends with the first heartbeat after this time.
    private static final long ROUND_NANOS = 1_000_000_000L;

    /// The age up to which a new link keeps the target of the previous one.
    private static final long MAX_INHERITED_NANOS = 3 * ROUND_NANOS;

    private record Target(long epoch, long offset, long askedAtNanos) {}

    private final LocalHistory history;
    private final long maxTargetAgeNanos;
    private @Nullable Target target;
    private boolean isPending;

    ReplicaCatchUp(LocalHistory history, MembershipConfig config) {
        this.history = history;
        this.maxTargetAgeNanos = config.heartbeatReplyTimeoutNanos();
    }

    boolean isPending() {
        return isPending;
    }

    /// Starts over for a new link. A target from before an outage says nothing about the master's present offset.
    void begin(long nowNanos) {
        if (target != null && nowNanos - target.askedAtNanos() > MAX_INHERITED_NANOS) {
            target = null;
        }
        isPending = !isAtTarget();
    }

    /// Records the position in the reply to the heartbeat sent at `askedAtNanos`.
    void reported(HeartbeatAnswer answer, long askedAtNanos, long nowNanos) {
        boolean isRoundOver = target == null || askedAtNanos - target.askedAtNanos() >= ROUND_NANOS;
        if (isRoundOver && nowNanos - askedAtNanos <= maxTargetAgeNanos) {
            target = new Target(answer.epoch(), answer.offset(), askedAtNanos);
        }
    }

    /// Notifies `REPLICASET WATCH` clients if the replica has just caught up.
    List<Effect> check() {
        if (!isPending || !isAtTarget()) {
            return List.of();
        }
        isPending = false;
        return List.of(new Effect.Notify(StatusEvent.SYNCED));
    }

    private boolean isAtTarget() {
        return target != null
                && (history.epoch() > target.epoch()
                        || (history.epoch() == target.epoch() && history.offset() >= target.offset()));
    }
}
