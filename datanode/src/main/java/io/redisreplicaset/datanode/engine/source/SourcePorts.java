package io.redisreplicaset.datanode.engine.source;

import io.redisreplicaset.datanode.engine.Engine;
import io.redisreplicaset.datanode.engine.ReplicationLineage;
import io.redisreplicaset.datanode.engine.SetMembership;
import io.redisreplicaset.datanode.engine.snapshot.SnapshotLoads;
import io.redisreplicaset.datanode.engine.upstream.UpstreamConnection;
import io.redisreplicaset.datanode.engine.upstream.UpstreamFollower;
import io.redisreplicaset.datanode.membership.Effect;
import io.redisreplicaset.datanode.membership.SourceSide;
import io.redisreplicaset.datanode.source.SourceAccess;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// What following a source needs from the rest of the node.
///
/// @param letGoOfReaders ends whatever reads the data or its stream for others: both are about to be replaced
/// @param showLink is told the link to the source, for INFO, ROLE and GETACK; empty when there is none any more
public record SourcePorts(
        Engine engine,
        ReplicationLineage lineage,
        Runnable letGoOfReaders,
        Consumer<Optional<UpstreamFollower>> showLink,
        SnapshotLoads loads,
        Network network) {

    /// The way to sources.
    public interface Network {
        /// @throws IllegalArgumentException the certificates or the key can't be used, and why
        UpstreamConnection.Connector to(SourceAccess access);
    }

    /// This node as a member of its set.
    public interface Member {
        /// With the history as it is at this moment.
        SourceSide side();

        void carryOut(List<Effect> effects);

        SetMembership history();
    }
}
