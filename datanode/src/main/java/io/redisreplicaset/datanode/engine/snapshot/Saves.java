package io.redisreplicaset.datanode.engine.snapshot;

import java.io.IOException;

/// Writes the data to disk.
public interface Saves {
    /// A shorter save is not worth a change of the set's resource.
    long LONG_SAVE_SECONDS = 10;

    /// Comes back when the data is there.
    ///
    /// @throws IOException it could not be written
    void save() throws IOException;

    /// Why the last save, or write to the append-only file, failed, in plain words; empty where it did not.
    String trouble();

    /// How many of the keys a save has written that has run for [#LONG_SAVE_SECONDS]; 100 where none has.
    int savedPercent();
}
