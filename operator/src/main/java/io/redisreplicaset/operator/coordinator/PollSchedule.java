package io.redisreplicaset.operator.coordinator;

import io.redisreplicaset.operator.api.LinkStatus;
import io.redisreplicaset.operator.api.NodeRole;
import io.redisreplicaset.operator.topology.model.Deadlines;
import io.redisreplicaset.operator.topology.model.NodeStatus;
import io.redisreplicaset.operator.topology.model.Observation;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/// Decides when the operator polls a data node, and when the node's keep-alive pushes replace the polls. Not
/// thread-safe.
///
/// The reply to a poll is never older than the request, but the age of a push is unknown. So a push may only confirm
/// that a healthy node has not changed. Every change, and every status during a failover, comes from a poll.
final class PollSchedule {
    /// Polling continues for this long after a command or a change of status, which covers a whole election.
    static final Duration QUIET_AFTER = Deadlines.ATTEMPT;

    /// A data node pushes every second. After this long without a push, the operator polls.
    static final Duration PUSH_OVERDUE = Duration.ofMillis(1400);

    /// Even an unchanged node is polled this often, so that a failover finds a working command connection.
    static final Duration MAX_INTERVAL = Duration.ofSeconds(30);

    /// The polling interval at a detection timeout of 2 s. With a shorter timeout, a status would expire between
    /// two pushes.
    private static final Duration MIN_INTERVAL_FOR_PUSHES = Duration.ofMillis(500);

    private static final Duration MAX_INTERVAL_WHILE_UNKNOWN = Duration.ofMillis(500);

    /// A push that is read this soon after a poll may be older than the poll's reply.
    private static final Duration PUSH_AFTER_POLL = Duration.ofMillis(100);

    private final Duration interval;
    private Instant lastChange;
    private Instant lastPoll;

    /// @param interval the time between polls while pushes do not replace them
    PollSchedule(Duration interval, Instant now) {
        this.interval = interval;
        this.lastChange = now;
        this.lastPoll = now;
    }

    /// Records that the node was sent a command or has reported a different status.
    void changed(Instant now) {
        lastChange = now;
    }

    void polled(Instant now) {
        lastPoll = now;
    }

    /// Returns when to poll the node, unless a push confirms `status` first.
    Instant nextPoll(Observation<NodeStatus> status) {
        if (isQuiet(status)) {
            return Collections.min(List.of(status.at().plus(PUSH_OVERDUE), lastPoll.plus(MAX_INTERVAL)));
        }
        return lastPoll.plus(
                status.known().isPresent() ? interval : Collections.min(List.of(interval, MAX_INTERVAL_WHILE_UNKNOWN)));
    }

    /// Whether a push that has just arrived is worth reading.
    boolean awaitsPush(Observation<NodeStatus> cached, Instant now) {
        return isQuiet(cached) && isNewerThanPoll(now);
    }

    /// Whether the poll that is due every [#MAX_INTERVAL] might come before the next push. Sending it now saves a
    /// wake-up.
    boolean isPollNear(Instant now) {
        return now.plus(PUSH_OVERDUE).isAfter(lastPoll.plus(MAX_INTERVAL));
    }

    /// Whether a push that repeats the status of a quiet node may replace the status from `cachedAt`.
    boolean acceptsRepeat(Instant cachedAt, Instant now) {
        return isNewerThanPoll(now) && isPunctual(cachedAt, now) && !isPollNear(now);
    }

    private boolean isNewerThanPoll(Instant arrived) {
        return arrived.isAfter(lastPoll.plus(PUSH_AFTER_POLL));
    }

    private static boolean isPunctual(Instant cachedAt, Instant arrived) {
        return arrived.isBefore(cachedAt.plus(PUSH_OVERDUE));
    }

    /// Returns how long ago a healthy node may have last heard from a peer.
    long maxHeardMillis() {
        return interval.toMillis();
    }

    /// Whether the node is healthy and has not changed lately, so that its pushes replace the polls.
    boolean isQuiet(Observation<NodeStatus> status) {
        return interval.compareTo(MIN_INTERVAL_FOR_PUSHES) >= 0
                && status.since(lastChange.plus(QUIET_AFTER))
                        .filter(this::isHealthy)
                        .isPresent();
    }

    /// Whether a pushed status may replace the cached one. A late push may not, since it could have been waiting in a
    /// socket buffer.
    boolean confirms(Observation<NodeStatus> cached, Observation<NodeStatus> pushed) {
        return isQuiet(pushed) && isPunctual(cached.at(), pushed.at()) && !StatusDiff.differ(cached, pushed);
    }

    private boolean isHealthy(NodeStatus status) {
        boolean serves = status.role() == NodeRole.MASTER
                ? status.writes().open() && !status.writes().paused()
                : status.role() == NodeRole.REPLICA && status.link().status() == LinkStatus.UP;
        return serves
                && !status.shuttingDown()
                && !status.activity().isOccupied()
                && !status.activity().isLagging()
                && status.peers().stream().allMatch(peer -> peer.connected() && peer.heardMillis() <= maxHeardMillis());
    }
}
