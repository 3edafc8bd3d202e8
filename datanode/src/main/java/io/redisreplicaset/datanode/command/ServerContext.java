package io.redisreplicaset.datanode.command;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.cluster.ClusterState;
import io.redisreplicaset.datanode.command.notify.Invalidations;
import io.redisreplicaset.datanode.command.notify.KeyspaceEvents;
import io.redisreplicaset.datanode.command.notify.PubSub;
import io.redisreplicaset.datanode.command.notify.WatchTable;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.command.stats.RuntimeChanges;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.keyspace.Keyspace;

/// Gives commands access to the server's state and services. Use it only on the main thread.
public interface ServerContext {
    Keyspace keyspace();

    Settings settings();

    CommandTable commands();

    PubSub pubSub();

    ClusterState cluster();

    /// The commands available to this client. The data port and the Sentinel port each have their own.
    CommandTable commandsOf(Client client);

    /// The Pub/Sub channels available to this client. The data port and the Sentinel port each have their own.
    PubSub pubSubOf(Client client);

    WatchTable watches();

    Invalidations invalidations();

    KeyspaceEvents events();

    ClientRegistry clients();

    NodeStats stats();

    CommandLogs commandLogs();

    LatencyMonitor latency();

    ScriptControl scripts();

    FunctionControl functions();

    RuntimeStateControl runtimeState();

    RuntimeChanges runtimeChanges();

    AccessControl access();

    ReplicationControl replication();

    SnapshotControl snapshots();

    AppendOnlyControl appendOnly();

    ConfigControl config();

    MembershipControl membership();

    MigrationControl migration();

    NodeControl control();

    /// How many more bytes of Java heap the current request may use; see [HeapBudget].
    long heapBudgetBytes();

    /// The allocator of off-heap buffers for large replies. They count towards the node's memory budget.
    SharedBytes.Source offHeapBuffers();
}
