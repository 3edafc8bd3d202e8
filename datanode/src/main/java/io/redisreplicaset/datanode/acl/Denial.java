package io.redisreplicaset.datanode.acl;

/// The reason why ACL rules deny a request.
///
/// @param at the index of the request argument that names the denied key or channel; 0 if the command is denied
public record Denial(Reason reason, int at) {
    /// Ordered from least to most specific.
    public enum Reason {
        COMMAND,
        KEY,
        CHANNEL
    }

    /// If several selectors deny a request, the most specific denial is reported.
    boolean isMoreSpecificThan(Denial other) {
        int difference = reason.compareTo(other.reason);
        return difference > 0 || (difference == 0 && at > other.at);
    }
}
