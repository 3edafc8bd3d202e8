package io.redisreplicaset.operator.local;

import java.nio.file.Path;
import java.util.OptionalInt;

/// The options of `rrs local`. All ports are on the loopback address.
///
/// @param file the manifest, reloaded whenever it changes
/// @param directory the data directory
/// @param masterPort routes to the master
/// @param replicaPort routes to the replicas
/// @param firstNodePort the port of node 0; the other nodes use the following ports
/// @param pagePort the dashboard's port; empty for the default
/// @param nodeProgram the path of `rrs-node`
public record LocalOptions(
        Path file,
        Path directory,
        int masterPort,
        int replicaPort,
        int firstNodePort,
        OptionalInt pagePort,
        Path nodeProgram) {
    /// The default offset of the first node's port from `--port`.
    static final int NODE_OFFSET = 10;

    /// The offset of a node's health and metrics port from its Redis port.
    static final int ADMIN_OFFSET = 100;

    /// The offset of a node's Sentinel port from its Redis port.
    static final int SENTINEL_OFFSET = 50;

    /// The offset from a node's Redis port to a second port, on which the node forwards clients to the current
    /// master. Connections to [#masterPort] go to this second port of the master.
    static final int MASTER_PORT_OFFSET = 25;

    /// The distance between the ports of consecutive shards. It exceeds the range that one replica set uses.
    static final int SHARD_OFFSET = 200;

    /// Returns the options of one shard. They depend only on its index, so its announced port survives restarts.
    LocalOptions ofShard(int index) {
        return shiftedBy(SHARD_OFFSET * (index + 1));
    }

    /// Moves all ports up, except an explicit port of the dashboard.
    LocalOptions shiftedBy(int shift) {
        return new LocalOptions(
                file, directory, masterPort + shift, replicaPort + shift, firstNodePort + shift, pagePort, nodeProgram);
    }

    int nodePort(int ordinal) {
        return firstNodePort + ordinal;
    }

    int nodeMasterPort(int ordinal) {
        return nodePort(ordinal) + MASTER_PORT_OFFSET;
    }

    int sentinelPort(int ordinal) {
        return nodePort(ordinal) + SENTINEL_OFFSET;
    }

    int adminPort(int ordinal) {
        return nodePort(ordinal) + ADMIN_OFFSET;
    }
}
