package io.redisreplicaset.datanode.engine.snapshot;

import java.io.IOException;

/// Writes the data to disk.
public interface Saves {
    /// A save reports its progress only after running this long, because each report updates the RedisReplicaSet's
    /// status.
    long LONG_SAVE_SECONDS = 10;

    /// Saves an RDB and blocks until it is on disk.
    ///
    /// @throws IOException if the write failed
    void save() throws IOException;

    /// A readable reason why the last save or AOF write failed; empty if it succeeded.
    String lastError();

    /// The percentage of keys saved, once a save has run for [#LONG_SAVE_SECONDS]; otherwise 100.
    int savedPercent();
}
