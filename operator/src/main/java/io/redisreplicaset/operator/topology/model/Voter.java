package io.redisreplicaset.operator.topology.model;

/// A voter in elections, identified by the node ID on its disk and its data node's name. A node that returns under the
/// same name with another disk is a different voter.
public record Voter(String nodeId, String name) {
    /// The placeholder for an unknown name. It cannot collide with real names, which end in an ordinal.
    private static final String UNNAMED = "unknown";

    /// Creates a voter known only by the node ID in an epoch marker, because its data node has not responded yet.
    public static Voter unnamed(String nodeId) {
        return new Voter(nodeId, UNNAMED);
    }

    public boolean isNamed() {
        return !name.equals(UNNAMED);
    }
}
