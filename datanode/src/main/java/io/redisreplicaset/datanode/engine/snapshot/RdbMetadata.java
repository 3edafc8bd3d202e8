package io.redisreplicaset.datanode.engine.snapshot;

import io.redisreplicaset.datanode.engine.port.ReplicationPosition;
import java.util.Optional;

/// Metadata read from an RDB's aux fields.
///
/// @param position the replication ID and offset; empty if absent
/// @param marker names the master's epoch at that offset; empty if absent
/// @param version the server version that wrote the RDB; `unknown` if absent
/// @param isValkey whether that version is one of Valkey
/// @param createdSeconds Unix time; -1 if absent
/// @param memoryBytes used memory of the server that wrote it; -1 if absent
public record RdbMetadata(
        Optional<ReplicationPosition> position,
        Optional<String> marker,
        String version,
        boolean isValkey,
        long createdSeconds,
        long memoryBytes) {
    /// The metadata used when there is no RDB file.
    public static final RdbMetadata NONE =
            new RdbMetadata(Optional.empty(), Optional.empty(), "unknown", false, -1, -1);

    /// Returns a copy with another replication position and `marker`, which names the master's epoch.
    public RdbMetadata at(Optional<ReplicationPosition> newPosition, Optional<String> newMarker) {
        return new RdbMetadata(newPosition, newMarker, version, isValkey, createdSeconds, memoryBytes);
    }
}
