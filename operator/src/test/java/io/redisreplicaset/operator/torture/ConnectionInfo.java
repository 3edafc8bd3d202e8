package io.redisreplicaset.operator.torture;

/// Describes one connection of one client.
///
/// @param node the data node that serves the connection
/// @param epoch the epoch that the node reported when it was identified; 0 if the system has no epochs
/// @param isViaMasterEndpoint whether the client connected through the master's port or Service
/// @param isWithMaster whether it connected that way, or the node reported the master role at connect time
record ConnectionInfo(int client, String node, long epoch, boolean isViaMasterEndpoint, boolean isWithMaster) {

    /// Whether another data node may serve this connection by `masterEpoch`. A switchover hands connections made
    /// through the master's port or Service to the next master. Any other connection stays with its data node.
    boolean isOutdatedIn(long masterEpoch) {
        return isViaMasterEndpoint && epoch < masterEpoch;
    }
}
