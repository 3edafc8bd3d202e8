package io.redisreplicaset.datanode.engine.snapshot;

import java.io.IOException;
import java.util.function.BooleanSupplier;

/// Writes the data to disk.
public interface Saves {
    /// A save reports its progress only after running this long, because each report updates the RedisReplicaSet's
    /// status.
    long LONG_SAVE_SECONDS = 10;

    /// Saves an RDB and blocks until it is on disk.
    ///
    /// @throws IOException if the write failed
    void save() throws IOException;

    /// Puts the present data on disk in the background: by an fsync if the AOF is on, and otherwise by an RDB save,
    /// which is repeated until it succeeds. A data node with neither an AOF nor save points writes nothing.
    ///
    /// @return turns true once a restart would load this data or later data, or if nothing is to be written
    BooleanSupplier saveSoon();

    /// A readable reason why the last save or AOF write failed; empty if it succeeded.
    String lastError();

    /// Whether that error makes a master reject writes with `-MISCONF`.
    boolean stopsWrites();

    /// The percentage of keys saved, once a save has run for [#LONG_SAVE_SECONDS]; otherwise 100.
    int savedPercent();
}
