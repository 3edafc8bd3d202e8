package io.redisreplicaset.datanode.engine.aof;

import io.redisreplicaset.datanode.engine.snapshot.SnapshotFacts;
import io.redisreplicaset.datanode.persistence.aof.Seal;

/// What the append-only file is told of the history, and what it tells of the disk.
public interface AofHistory extends SnapshotFacts {
    /// Whether the data are all that this node ever acked, and it acks only what [#stored] has told.
    boolean vouches();

    /// A restart would find the data as they were at this seal, or later.
    void stored(Seal seal);
}
