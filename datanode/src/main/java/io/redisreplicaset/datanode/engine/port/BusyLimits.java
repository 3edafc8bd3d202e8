package io.redisreplicaset.datanode.engine.port;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// The time limits for long commands, and the rules for killing a script. Has no side effects.
///
/// A script that has not written is killed at the time limit, during a change of master, when it blocks replication, or
/// on SIGTERM.
///
/// A script that has written is killed once another node has become master. Before that it is killed only as a last
/// resort, because its writes cannot be undone.
///
/// @param busyMillis the time limit for one command or script; never below the failure detection timeout
public record BusyLimits(long busyMillis, long detectionMillis) {
    /// A script on a replica is killed once it has blocked replication for this long.
    private static final long MAX_STALL_MILLIS = 5000;

    /// When a script times out after writing data, the operator gets at least this long to fail over before the
    /// script is killed.
    private static final long MIN_FAILOVER_MILLIS = 10_000;

    /// Why a script is killed.
    public enum Kill {
        TIMEOUT("it ran longer than replicaset-busy-timeout"),
        FENCED("the set is changing its master"),
        STALL("it kept this replica from applying the replication stream"),
        SHUTDOWN("the server is shutting down"),
        REPLACED("another data node has become master"),
        NO_SUCCESSOR("it ran longer than replicaset-busy-timeout and no other data node took over");

        private final String reason;

        Kill(String reason) {
            this.reason = reason;
        }

        public String error(boolean hasWritten) {
            return "ERR Script killed because " + reason + "."
                    + (hasWritten ? " Its writes so far were not undone." : " It had not written.");
        }
    }

    /// The failover and replication state that decides whether a long script is killed.
    ///
    /// @param isFenced the node was demoted, or has voted in an election and has no new role yet
    /// @param isReplaced the node was master, and has learned from a heartbeat that there is a newer master
    /// @param stalledMillis how long this replica has been unable to apply its master's writes
    public record MemberState(boolean isFenced, boolean isReplaced, long stalledMillis) {}

    public BusyLimits {
        busyMillis = Math.max(busyMillis, detectionMillis);
    }

    public static BusyLimits of(Settings settings) {
        return new BusyLimits(
                settings.getLong(Directives.REPLICASET_BUSY_MILLIS),
                settings.getLong(Directives.REPLICASET_DETECTION_MILLIS));
    }

    /// The longest extension of a reply's wait for replica acks. It is twice the time limit of a command, because a
    /// slow command runs first on the master and then on the replicas.
    public long maxAckDelayNanos() {
        return TimeUnit.MILLISECONDS.toNanos(2 * busyMillis);
    }

    /// How long a script runs before it first pauses to let heartbeats through. A master needs those heartbeats to
    /// keep accepting writes.
    public long yieldAfterMillis() {
        return detectionMillis / 2;
    }

    /// The time limit for commands other than scripts. It ends just before the operator would start a failover.
    public long commandMillis() {
        return busyMillis - detectionMillis / 4;
    }

    /// How long a master that asks to be replaced waits for that.
    public long failoverMillis() {
        return Math.max(MIN_FAILOVER_MILLIS, 5 * detectionMillis);
    }

    private long stallMillis() {
        return Math.min(busyMillis, MAX_STALL_MILLIS);
    }

    /// Why the script must be killed now; empty if it may continue.
    ///
    /// @param ranMillis since the first script of its request began
    public Optional<Kill> killReason(long ranMillis, boolean hasWritten, MemberState memberState) {
        if (hasWritten) {
            if (memberState.isReplaced()) {
                return Optional.of(Kill.REPLACED);
            }
            boolean isAbandoned = ranMillis >= busyMillis + Math.max(busyMillis, MIN_FAILOVER_MILLIS);
            return isAbandoned ? Optional.of(Kill.NO_SUCCESSOR) : Optional.empty();
        }
        if (ranMillis >= busyMillis) {
            return Optional.of(Kill.TIMEOUT);
        }
        if (memberState.isFenced()) {
            return Optional.of(Kill.FENCED);
        }
        return memberState.stalledMillis() >= stallMillis() ? Optional.of(Kill.STALL) : Optional.empty();
    }

    /// Whether the killed script itself used at least half of the time limit. It may not have, because all scripts
    /// in a transaction share one limit.
    public boolean causedTimeout(Kill kill, long ownMillis) {
        return switch (kill) {
            case TIMEOUT, REPLACED, NO_SUCCESSOR -> ownMillis >= busyMillis / 2;
            case STALL -> ownMillis >= stallMillis() / 2;
            case FENCED, SHUTDOWN -> false;
        };
    }
}
