package io.redisreplicaset.operator.torture;

import io.redisreplicaset.operator.node.NodeConnection;
import io.redisreplicaset.operator.torture.Masterships.MasterSample;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// How the clients and the data check reach a set. Thread-safe.
interface SetAccess {
    /// The names of the data nodes, by ordinal.
    List<String> nodes();

    /// Connects as an application does, through the Service or the master's port.
    NodeConnection connectToMaster() throws IOException;

    NodeConnection connectTo(String node) throws IOException;

    NodeIdentity identifyNode(NodeConnection connection) throws IOException;

    /// The data node at the other end of a connection, and the role and epoch it reports.
    record NodeIdentity(String node, boolean isMaster, long epoch) {}

    /// The master in the coordinator's current record, never from a cache. Empty if there is none or it is unreadable.
    Optional<MasterSample> sampleMaster();

    /// Whether the servers have JSON and Bloom filters.
    default boolean hasModules() {
        return true;
    }

    /// Reads the addresses of the data nodes again, where they can change.
    default void refresh() {}
}
