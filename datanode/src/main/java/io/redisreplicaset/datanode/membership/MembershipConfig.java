package io.redisreplicaset.datanode.membership;

import io.redisreplicaset.datanode.membership.Outcome.Refused;
import java.util.Optional;

/// The configuration of the membership state machine.
///
/// @param holdsReplies true with durability `quorum` and `quorum-fsync`: an OK waits until the write is committed
/// @param waitsForDisk true with durability `quorum-fsync`: this node's copy of a write counts once it is fsynced
/// @param closesWritesWhenIsolated with three or more voters, reject reads and writes if no majority has replied for
///     `isolationTimeoutNanos`
/// @param detectionTimeoutNanos how long a peer may be silent before it is suspected
public record MembershipConfig(
        String setId,
        String name,
        boolean holdsReplies,
        boolean waitsForDisk,
        boolean closesWritesWhenIsolated,
        long isolationTimeoutNanos,
        long detectionTimeoutNanos) {
    /// Heartbeats go out at least this many times within the detection timeout.
    public static final int HEARTBEATS_PER_DETECTION_TIMEOUT = 8;

    /// How long a fenced master keeps its clients waiting for a promotion of the same node.
    public static final long PARK_NANOS = 1_000_000_000L;

    /// How long a new master keeps its clients waiting for its first quorum.
    public static final long FIRST_QUORUM_NANOS = 10_000_000_000L;

    public static final long MAX_PAUSE_MILLIS = 60_000;

    private static final long MIN_HEARTBEAT_REPLY_NANOS = 3_000_000_000L;

    public MembershipConfig {
        IdentifierRules.requireSetId(setId);
        IdentifierRules.requireWord("name", name, IdentifierRules.MAX_NAME_LENGTH);
        if (isolationTimeoutNanos <= 0 || detectionTimeoutNanos <= 0) {
            throw new IllegalArgumentException("isolation and detection timeout: expected more than 0 ns, got "
                    + isolationTimeoutNanos + " and " + detectionTimeoutNanos);
        }
    }

    /// Returns -WRONGSET if the ID is not that of this node's replica set; otherwise empty.
    Optional<Refused> refusalOf(String otherSetId) {
        return otherSetId.equals(setId)
                ? Optional.empty()
                : Optional.of(new Refused("WRONGSET This node belongs to set '" + setId + "'"));
    }

    /// @throws IllegalArgumentException if the ID is that of another replica set
    void requireOwn(String otherSetId, String what) {
        if (!otherSetId.equals(setId)) {
            throw new IllegalArgumentException(
                    "setId of " + what + ": expected '" + setId + "' (the configuration), got '" + otherSetId + "'");
        }
    }

    /// How long a heartbeat connection may stay without a reply before it is replaced. A reply that is later than both
    /// timeouts is of no use, and the lower bound leaves time for a TLS handshake and a login.
    public long heartbeatReplyTimeoutNanos() {
        return Math.max(MIN_HEARTBEAT_REPLY_NANOS, Math.max(detectionTimeoutNanos, isolationTimeoutNanos));
    }

    /// The interval between heartbeats. They also renew the master's write lease, so the interval must be well
    /// below the isolation timeout as well as the detection timeout.
    public long heartbeatPeriodNanos() {
        long timeoutNanos = closesWritesWhenIsolated
                ? Math.min(detectionTimeoutNanos, isolationTimeoutNanos)
                : detectionTimeoutNanos;
        return timeoutNanos / HEARTBEATS_PER_DETECTION_TIMEOUT;
    }
}
