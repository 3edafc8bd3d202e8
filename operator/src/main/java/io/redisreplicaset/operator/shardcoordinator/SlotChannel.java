package io.redisreplicaset.operator.shardcoordinator;

import io.redisreplicaset.operator.coordinator.SetRuntime;
import io.redisreplicaset.operator.topology.model.Address;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/// Sends `REPLICASET SLOTS` to one data node. Each request blocks, and returns the fields of the node's report. Not
/// thread-safe, except for [#close].
interface SlotChannel extends AutoCloseable {
    /// Creates channels without doing I/O.
    interface Factory {
        SlotChannel to(SetRuntime runtime, String node, Address address);
    }

    /// Sends a subcommand and its arguments.
    ///
    /// @throws IOException if the data node is unreachable or replies with an error
    Map<String, String> call(List<String> words) throws IOException;

    Map<String, String> pushMap(String text) throws IOException;

    @Override
    void close();
}
