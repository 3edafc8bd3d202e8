package io.redisreplicaset.datanode.membership;

/// Validates IDs, names and epoch numbers. Sharing these rules ensures that an invalid value gets the same error
/// whether it comes from a command, `node.meta` or the replication stream.
public final class IdentifierRules {
    public static final int MAX_SET_ID_LENGTH = 64;
    public static final int MAX_NAME_LENGTH = 253;
    public static final int MAX_COORDINATOR_LENGTH = 128;
    public static final int NODE_ID_LENGTH = 40;

    /// The maximum number of voting nodes. More would slow every write, and enlarge the messages that list all voters.
    public static final int MAX_VOTERS = 31;

    /// The maximum number of nodes that this node exchanges heartbeats with. It exceeds `MAX_VOTERS` because nodes
    /// that are joining or leaving get heartbeats too.
    public static final int MAX_PEERS = 63;

    /// The largest increase of the epoch that a node accepts at once. Epochs never decrease, so a bogus one near
    /// `Long.MAX_VALUE` would make further elections impossible.
    ///
    /// Real jumps are far smaller: a node would have to miss ten elections per second for three years. Reaching
    /// `Long.MAX_VALUE` within this limit takes nine billion jumps, each with a disk write.
    public static final long MAX_EPOCH_STEP = 1_000_000_000;

    private IdentifierRules() {}

    static void requireEpoch(long epoch) {
        if (epoch < 1) {
            throw new IllegalArgumentException("epoch: expected an integer from 1 up, got " + epoch);
        }
    }

    static void requireSetId(String setId) {
        boolean isWellFormed = !setId.isEmpty()
                && setId.length() <= MAX_SET_ID_LENGTH
                && setId.chars().allMatch(c -> c == '-' || isAsciiLetterOrDigit(c));
        if (!isWellFormed) {
            throw new IllegalArgumentException(
                    "setId: expected 1 to " + MAX_SET_ID_LENGTH + " characters of A-Z a-z 0-9 -, got '" + setId + "'");
        }
    }

    static void requireNodeId(String nodeId) {
        boolean isWellFormed = nodeId.length() == NODE_ID_LENGTH
                && nodeId.chars().allMatch(c -> (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'));
        if (!isWellFormed) {
            throw new IllegalArgumentException(
                    "nodeId: expected " + NODE_ID_LENGTH + " lower-case hex digits, got '" + nodeId + "'");
        }
    }

    /// Requires printable ASCII without spaces, so that the value is safe in a text line and in an error reply.
    static void requireWord(String field, String value, int maxLength) {
        if (value.isEmpty() || value.length() > maxLength || !value.chars().allMatch(c -> c > ' ' && c < 0x7f)) {
            throw new IllegalArgumentException(field + ": expected 1 to " + maxLength
                    + " printable characters without spaces, got '" + value + "'");
        }
    }

    private static boolean isAsciiLetterOrDigit(int c) {
        return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z');
    }

    /// Whether `epoch` exceeds this node's highest known epoch by more than real elections could explain. See
    /// [#MAX_EPOCH_STEP].
    static boolean isTooFarAhead(long epoch, long promisedEpoch) {
        return epoch - promisedEpoch > MAX_EPOCH_STEP;
    }
}
