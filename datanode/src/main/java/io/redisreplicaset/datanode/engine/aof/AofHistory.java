package io.redisreplicaset.datanode.engine.aof;

import io.redisreplicaset.datanode.engine.snapshot.RdbMetadataSource;
import io.redisreplicaset.datanode.persistence.aof.AofCommitRecord;

/// The AOF's interface to replication: supplies the replication position, and is notified of fsyncs.
public interface AofHistory extends RdbMetadataSource {
    /// Whether the AOF can prove after a crash that no acknowledged write is missing: the data has all of them, and
    /// this node acknowledges writes only after [#stored].
    boolean vouches();

    /// Called once the AOF is fsynced up to this commit record, so that a restart would recover at least that much.
    void stored(AofCommitRecord commitRecord);
}
