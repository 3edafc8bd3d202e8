package io.redisreplicaset.datanode.engine.upstream;

import io.redisreplicaset.datanode.engine.snapshot.LoadedFacts;
import java.util.Optional;

/// Who hears what becomes of a snapshot that is loaded while it arrives.
public interface CopyTarget {
    /// Why the snapshot, now that it is whole, may not take the place of the data; empty where it may.
    ///
    /// @param marker that of the snapshot
    String refusal(Optional<String> marker);

    /// The old data is about to be swapped for the new: its readers can't go on.
    void makeWay();

    /// The data is the snapshot's now.
    void filled(LoadedFacts facts);

    /// The snapshot came to nothing.
    void failed();
}
