package io.redisreplicaset.datanode.engine.port;

import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import java.util.Optional;

/// The time limits on a long command, and the decision to kill a script. Pure.
///
/// | the script | is killed |
/// |---|---|
/// | has not written | at the busy timeout, when its data node is fenced, when it stalls the stream, on SIGTERM |
/// | has written | when a later epoch has a master; otherwise only as a last resort, because its writes stay |
///
/// @param busyMillis the busy timeout, which is never below the detection timeout
public record BusyLimits(long busyMillis, long detectionMillis) {
    /// How long a script may keep a replica from applying its stream.
    private static final long MAX_STALL_MILLIS = 5000;

    /// The minimum time that the operator gets to replace a master whose script has written.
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

    /// The membership state that decides whether a script is killed.
    ///
    /// @param isFenced the node has promised an epoch in which it has no role yet, or was demoted
    /// @param isReplaced the node was master, and the master of a later epoch has answered its heartbeat
    /// @param stalledMillis how long the node has not applied its upstream's replication stream
    public record MemberState(boolean isFenced, boolean isReplaced, long stalledMillis) {}

    public BusyLimits {
        busyMillis = Math.max(busyMillis, detectionMillis);
    }

    public static BusyLimits of(Settings settings) {
        return new BusyLimits(
                settings.getLong(Directives.REPLICASET_BUSY_MILLIS),
                settings.getLong(Directives.REPLICASET_DETECTION_MILLIS));
    }

    /// How long a script runs before it first yields to the event loop, in time to renew the master's lease.
    public long yieldAfterMillis() {
        return detectionMillis / 2;
    }

    /// When a command other than a script is killed: early enough that the operator does not start a failover.
    public long commandMillis() {
        return busyMillis - detectionMillis / 4;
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

    /// Whether the killed script is to blame: it ran for at least half the time limit itself. Earlier scripts in
    /// the same request count towards the limit too.
    public boolean causedTimeout(Kill kill, long ownMillis) {
        return switch (kill) {
            case TIMEOUT, REPLACED, NO_SUCCESSOR -> ownMillis >= busyMillis / 2;
            case STALL -> ownMillis >= stallMillis() / 2;
            case FENCED, SHUTDOWN -> false;
        };
    }
}
