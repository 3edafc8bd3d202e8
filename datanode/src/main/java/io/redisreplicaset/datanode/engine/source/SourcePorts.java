package io.redisreplicaset.datanode.engine.source;

import io.redisreplicaset.datanode.engine.StreamApplier;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.propagation.ReplicationLineage;
import io.redisreplicaset.datanode.engine.replica.UpstreamConnection;
import io.redisreplicaset.datanode.engine.replica.UpstreamFollower;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import io.redisreplicaset.datanode.membership.Effect;
import io.redisreplicaset.datanode.membership.SourceSide;
import io.redisreplicaset.datanode.replication.Capabilities;
import io.redisreplicaset.datanode.source.SourceAccess;
import io.redisreplicaset.datanode.value.ExtendedType;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The components needed to import data from an external Redis server.
///
/// @param stopReaders stops everything that depends on the old data, such as replicas, before a full sync replaces it
/// @param publishLink makes the replication link to that server available to INFO, ROLE and GETACK; called with empty
///     once the link is closed
public record SourcePorts(
        StreamApplier applier,
        ReplicationLineage lineage,
        Runnable stopReaders,
        Consumer<Optional<UpstreamFollower>> publishLink,
        SnapshotLoads loads,
        Network network) {

    /// Opens connections to the external Redis server being imported.
    public interface Network {
        /// Returns a connector to the external Redis server.
        ///
        /// @throws IllegalArgumentException if the TLS certificates or the key are invalid
        UpstreamConnection.Connector to(SourceAccess access);
    }

    /// Gives the import code access to this node's role and state in the replica set.
    public interface Member {
        /// The state of the import from an external Redis server, including the latest writes received.
        SourceSide side();

        /// Whether the data of the last full sync has yet to reach the disk.
        boolean awaitsSave();

        /// The data types that this set can take from a source.
        Capabilities importableTypes();

        /// Why this set cannot take keys of this type from a source.
        Optional<String> refusalOfImport(ExtendedType type);

        void applyEffects(List<Effect> effects);

        SetMembership history();
    }
}
