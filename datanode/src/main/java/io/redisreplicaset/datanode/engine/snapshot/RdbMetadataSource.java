package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.engine.port.ReplicationPosition;
import java.util.Optional;

/// Supplies the replication and membership metadata for an RDB that starts now.
public interface RdbMetadataSource {
    /// The current replication ID and offset; empty if the node keeps no replication stream to resume from.
    Optional<ReplicationPosition> position();

    /// The text of the last epoch marker; empty outside a replica set or before the first marker.
    Optional<String> marker();

    /// The metadata of a node without a replication stream.
    RdbMetadataSource NONE = new RdbMetadataSource() {
        @Override
        public Optional<ReplicationPosition> position() {
            return Optional.empty();
        }

        @Override
        public Optional<String> marker() {
            return Optional.empty();
        }
    };
}
