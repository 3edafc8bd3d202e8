package io.redisreplicaset.datanode.engine.source;

import io.redisreplicaset.datanode.engine.Engine;
import io.redisreplicaset.datanode.engine.port.SetMembership;
import io.redisreplicaset.datanode.engine.propagation.ReplicationLineage;
import io.redisreplicaset.datanode.engine.replica.UpstreamConnection;
import io.redisreplicaset.datanode.engine.replica.UpstreamFollower;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import io.redisreplicaset.datanode.membership.Effect;
import io.redisreplicaset.datanode.membership.SourceSide;
import io.redisreplicaset.datanode.source.SourceAccess;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The parts of the node that an import depends on.
///
/// @param stopReaders stops everything that reads the data or the replication stream, before both are replaced
/// @param publishLink receives the link to the source, for INFO, ROLE and GETACK; empty once the link is gone
public record SourcePorts(
        Engine engine,
        ReplicationLineage lineage,
        Runnable stopReaders,
        Consumer<Optional<UpstreamFollower>> publishLink,
        SnapshotLoads loads,
        Network network) {

    /// Creates connectors to import sources.
    public interface Network {
        /// @throws IllegalArgumentException if the TLS certificates or the key are invalid
        UpstreamConnection.Connector to(SourceAccess access);
    }

    /// This node's replica set membership.
    public interface Member {
        /// The import state, updated to the current replication offset.
        SourceSide side();

        void applyEffects(List<Effect> effects);

        SetMembership history();
    }
}
