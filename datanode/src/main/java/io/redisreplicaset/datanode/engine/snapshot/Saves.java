package io.redisreplicaset.datanode.engine.snapshot;

import java.io.IOException;

/// Writes the data to disk.
public interface Saves {
    /// Comes back when the data is there.
    ///
    /// @throws IOException it could not be written
    void save() throws IOException;

    /// Why the last save, or write to the append-only file, failed, in plain words; empty where it did not.
    String trouble();
}
