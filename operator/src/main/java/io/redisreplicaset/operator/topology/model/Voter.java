package io.redisreplicaset.operator.topology.model;

/// A voter in elections, identified by the node ID on its disk and its data node's name. A node that returns under the
/// same name with another disk is a different voter.
public record Voter(String nodeId, String name) {
    /// The placeholder for an unknown name. It cannot collide with real names, which end in an ordinal.
    private static final String UNNAMED = "unknown";

    /// Creates a voter whose name is not known yet. The replication stream lists voters only by node ID, so the
    /// name is missing until that data node responds.
    public static Voter unnamed(String nodeId) {
        return new Voter(nodeId, UNNAMED);
    }

    public boolean isNamed() {
        return !name.equals(UNNAMED);
    }
}
