package io.redisreplicaset.datanode.acl;

/// Which arguments of a command are Pub/Sub channels that need ACL permission. Unsubscribing needs none.
public enum Channels {
    NONE,
    FIRST,
    ALL,
    /// All arguments are channel patterns, as in PSUBSCRIBE. Each must literally equal a pattern in the user's rules.
    PATTERNS;

    /// The exclusive end index of the channel arguments, which start at index 1.
    int end(int argumentCount) {
        return switch (this) {
            case NONE -> 1;
            case FIRST -> 2;
            case ALL, PATTERNS -> argumentCount;
        };
    }
}
