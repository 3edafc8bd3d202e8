package io.redisreplicaset.datanode.engine.aof;

import io.redisreplicaset.datanode.engine.snapshot.RdbMetadataSource;
import io.redisreplicaset.datanode.persistence.aof.AofCommitRecord;

/// The AOF's interface to replication: supplies the replication position, and is notified of fsyncs.
public interface AofHistory extends RdbMetadataSource {
    /// Whether the AOF is guaranteed to contain every acknowledged write after a crash. This requires that the node
    /// has all those writes now, and that it acknowledges new ones only after fsync ([#stored]).
    boolean coversAllAcks();

    /// Called after an fsync of the AOF. `commitRecord` gives the replication offset that is now on disk, so a
    /// restart would recover at least that much.
    void stored(AofCommitRecord commitRecord);
}
