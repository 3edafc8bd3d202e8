package io.redisreplicaset.datanode.acl;

/// Which arguments of a command name channels that a user has to be allowed. Leaving a channel needs no rule.
public enum Channels {
    NONE,
    FIRST,
    ALL,
    /// All are patterns, and each has to be the very pattern of a rule.
    PATTERNS;

    /// The argument behind the last one that names a channel; the first one is argument 1.
    int end(int argumentCount) {
        return switch (this) {
            case NONE -> 1;
            case FIRST -> 2;
            case ALL, PATTERNS -> argumentCount;
        };
    }
}
