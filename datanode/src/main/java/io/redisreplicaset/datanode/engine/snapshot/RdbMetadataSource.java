package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.engine.port.ReplicationPosition;
import java.util.Optional;

/// Supplies the current replication ID, offset and epoch, to be stored in a new RDB.
public interface RdbMetadataSource {
    /// The current replication ID and offset; empty if the node keeps no replication stream to resume from.
    Optional<ReplicationPosition> position();

    /// The replication stream entry with which the latest master began its epoch. Empty on a standalone node, or if
    /// there has been no master yet.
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
