package io.redisreplicaset.datanode.replication.backlog;

import io.redisreplicaset.datanode.persistence.disk.SegmentFiles;
import io.redisreplicaset.datanode.replication.ReplicationStream;
import java.nio.file.Path;

/// Backlogs for tests of other components.
public final class Backlogs {
    private Backlogs() {}

    /// A backlog whose disk thread never runs.
    public static Backlog inMemory(ReplicationStream stream) {
        return new Backlog(stream, new SegmentFiles(() -> Path.of(""), () -> "", _ -> {}, Runnable::run));
    }
}
