package io.redisreplicaset.operator.reconcile;

import io.redisreplicaset.operator.coordinator.SetCoordinator;
import io.redisreplicaset.operator.coordinator.Urgency;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Decides how urgently a standby operator should take over the leader lease, based on the health of one replica set.
/// Thread-safe.
final class StandbyWatch {
    /// How long the leader has to begin a failover that is due. A healthy one needs some tens of milliseconds.
    static final Duration LEADER_GRACE = Duration.ofSeconds(1);

    private static final Duration POLL_WHILE_DUE = Duration.ofMillis(250);
    private static final Duration POLL_WHILE_DEGRADED = Duration.ofSeconds(5);

    private Takeover takeover = Takeover.AT_EXPIRY;
    private @Nullable Instant dueSince;

    /// Updates how urgently to take over the leader lease, from the latest health check of the replica set.
    ///
    /// @return the maximum delay until the next check
    synchronized Duration observed(SetCoordinator.Observation observation, Instant now) {
        Instant since = Objects.requireNonNullElse(dueSince, now);
        dueSince = observation.urgency() == Urgency.FAILOVER_DUE ? since : null;
        takeover = switch (observation.urgency()) {
            case NONE -> Takeover.AT_EXPIRY;
            case DEGRADED -> Takeover.IF_SILENT;
            case FAILOVER_DUE -> now.isBefore(since.plus(LEADER_GRACE)) ? Takeover.IF_SILENT : Takeover.NOW;
        };
        Duration wait = Duration.between(now, observation.next());
        Duration limit = switch (observation.urgency()) {
            case NONE -> wait;
            case DEGRADED -> POLL_WHILE_DEGRADED;
            case FAILOVER_DUE -> POLL_WHILE_DUE;
        };
        return wait.compareTo(limit) < 0 ? wait : limit;
    }

    /// Records that this standby operator cannot check the replica set's health. Either the replica set has not
    /// started, or its status or credentials have not been read.
    ///
    /// @return the maximum delay until the next try
    synchronized Duration unobserved() {
        takeover = Takeover.IF_SILENT;
        dueSince = null;
        return POLL_WHILE_DEGRADED;
    }

    /// Cancels any plan to take over the leader lease early. Called when this operator is the leader, or the
    /// replica set is paused.
    synchronized void reset() {
        takeover = Takeover.AT_EXPIRY;
        dueSince = null;
    }

    synchronized Takeover takeover() {
        return takeover;
    }
}
