package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.buffer.BufferMemory;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.cluster.ClusterState;
import io.redisreplicaset.datanode.command.notify.Invalidations;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.notify.PubSub;
import io.redisreplicaset.datanode.command.notify.WatchTable;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.command.stats.RuntimeChanges;
import io.redisreplicaset.datanode.command.stats.TrafficStats;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.keyspace.Database;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import java.util.Optional;
import java.util.function.Supplier;

/// Gives commands access to the server's state and services. Use it only on the main thread.
///
/// The components behind a supplier are created later than this record.
///
/// @param memory reserves memory from the node's budget, with the priority of the running request
public record ServerContext(
        Keyspace keyspace,
        Settings settings,
        CommandTable commands,
        ClusterState cluster,
        PubSub pubSub,
        WatchTable watches,
        Invalidations invalidations,
        KeyspaceEvents events,
        ClientRegistry clients,
        AccessControl access,
        NodeStats stats,
        CommandLogs commandLogs,
        LatencyMonitor latency,
        TrafficStats traffic,
        RuntimeChanges runtimeChanges,
        FunctionControl functions,
        RuntimeStateControl runtimeState,
        ReplicationControl replication,
        SnapshotControl snapshots,
        ConfigControl config,
        MembershipControl membership,
        MigrationControl migration,
        Optional<SidePort> sidePort,
        BufferMemory memory,
        ChangeBuffer changeBuffer,
        Supplier<AppendOnlyControl> appendOnlySupplier,
        Supplier<ScriptControl> scriptsSupplier,
        Supplier<NodeControl> controlSupplier) {
    /// The commands available to this client. The data port and the Sentinel port each have their own.
    public CommandTable commandsOf(Client client) {
        return client.isOnSidePort() ? sidePort.orElseThrow().commands() : commands;
    }

    /// The Pub/Sub channels available to this client. The data port and the Sentinel port each have their own.
    public PubSub pubSubOf(Client client) {
        return client.isOnSidePort() ? sidePort.orElseThrow().pubSub() : pubSub;
    }

    /// The database that a request names.
    public Database database(long index) {
        if (index < 0 || index >= keyspace.databaseCount()) {
            throw new ErrorReply("ERR DB index is out of range");
        }
        return keyspace.database((int) index);
    }

    public AppendOnlyControl appendOnly() {
        return appendOnlySupplier.get();
    }

    public ScriptControl scripts() {
        return scriptsSupplier.get();
    }

    public NodeControl control() {
        return controlSupplier.get();
    }
}
