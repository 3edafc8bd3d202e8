package io.redisreplicaset.datanode.engine.replica;

import io.redisreplicaset.datanode.engine.snapshot.RdbMetadata;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import java.util.Optional;

/// Callbacks for the outcome of a full sync.
public interface FullSyncListener {
    /// Returns why the received RDB must not replace the current data; empty if it may.
    ///
    /// @param marker the RDB aux field that names the epoch of its data
    String refusal(Optional<String> marker);

    /// Returns why this node cannot take the keys that it has loaded beside its data. Unlike after a [#refusal],
    /// retries back off.
    default Optional<String> refusalOfKeys(Keyspace loaded) {
        return Optional.empty();
    }

    /// Called just before the new data is swapped in, to stop everything that reads the old data.
    void beforeSwap();

    /// Called once the RDB has replaced the node's data.
    void onLoaded(RdbMetadata facts);

    /// Called if the full sync failed, was rejected or was cancelled.
    void failed();
}
