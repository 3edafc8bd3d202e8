package io.redisreplicaset.datanode.replication.master;

/// The replicas for which writers may wait, from `repl-throttle`.
public enum ThrottleScope {
    NONE,
    MEMBERS,
    /// Members, and for a limited time the outside replicas that use PSYNC.
    AUTO,
    ALL;

    /// @param isOutputLimitLowered whether the user has lowered the replica output buffer limit, and so wants outside
    ///     replicas disconnected there
    /// @param isQuorumReplica whether this is a replica in a quorum mode, whose waiting would delay commits
    public static ThrottleScope of(String replThrottle, boolean isOutputLimitLowered, boolean isQuorumReplica) {
        return switch (replThrottle) {
            case "none" -> NONE;
            case "members" -> MEMBERS;
            case "auto" -> isOutputLimitLowered || isQuorumReplica ? MEMBERS : AUTO;
            case "all" -> ALL;
            default -> throw new IllegalStateException("unknown repl-throttle value: " + replThrottle);
        };
    }
}
