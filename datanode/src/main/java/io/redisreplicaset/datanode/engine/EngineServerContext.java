package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.buffer.SharedBytes;
import io.redisreplicaset.datanode.command.AccessControl;
import io.redisreplicaset.datanode.command.AppendOnlyControl;
import io.redisreplicaset.datanode.command.CommandLogs;
import io.redisreplicaset.datanode.command.CommandTable;
import io.redisreplicaset.datanode.command.ConfigControl;
import io.redisreplicaset.datanode.command.FunctionControl;
import io.redisreplicaset.datanode.command.LatencyMonitor;
import io.redisreplicaset.datanode.command.MembershipControl;
import io.redisreplicaset.datanode.command.MigrationControl;
import io.redisreplicaset.datanode.command.NodeControl;
import io.redisreplicaset.datanode.command.ReplicationControl;
import io.redisreplicaset.datanode.command.RuntimeStateControl;
import io.redisreplicaset.datanode.command.ScriptControl;
import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.SnapshotControl;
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
import io.redisreplicaset.datanode.engine.port.EnginePorts;
import io.redisreplicaset.datanode.keyspace.Keyspace;
import java.util.function.Supplier;

/// Gives commands access to the server's components.
final class EngineServerContext implements ServerContext {
    private final EngineCore core;
    private final CommandTable commands;
    private final EnginePorts ports;
    private final Supplier<NodeControl> control;
    private final Supplier<ScriptControl> scripts;

    /// `control` and `scripts` are suppliers to break a cycle: they need the dispatcher, which needs this object.
    EngineServerContext(
            EngineCore core,
            CommandTable commands,
            EnginePorts ports,
            Supplier<NodeControl> control,
            Supplier<ScriptControl> scripts) {
        this.core = core;
        this.commands = commands;
        this.ports = ports;
        this.control = control;
        this.scripts = scripts;
    }

    @Override
    public Keyspace keyspace() {
        return core.dataset().keyspace();
    }

    @Override
    public Settings settings() {
        return core.env().settings();
    }

    @Override
    public CommandTable commands() {
        return commands;
    }

    @Override
    public ClusterState cluster() {
        return core.cluster();
    }

    @Override
    public PubSub pubSub() {
        return core.clientState().pubSub();
    }

    @Override
    public CommandTable commandsOf(Client client) {
        return client.isOnSidePort() ? ports.sidePort().orElseThrow().commands() : commands;
    }

    @Override
    public PubSub pubSubOf(Client client) {
        return client.isOnSidePort() ? ports.sidePort().orElseThrow().pubSub() : pubSub();
    }

    @Override
    public WatchTable watches() {
        return core.clientState().watches();
    }

    @Override
    public Invalidations invalidations() {
        return core.clientState().invalidations();
    }

    @Override
    public KeyspaceEvents events() {
        return core.clientState().events();
    }

    @Override
    public ClientRegistry clients() {
        return core.clientState().clients();
    }

    @Override
    public NodeStats stats() {
        return core.diagnostics().stats();
    }

    @Override
    public CommandLogs commandLogs() {
        return core.diagnostics().commandLogs();
    }

    @Override
    public LatencyMonitor latency() {
        return core.diagnostics().latency();
    }

    @Override
    public ScriptControl scripts() {
        return scripts.get();
    }

    @Override
    public FunctionControl functions() {
        return core.dataset().functions();
    }

    @Override
    public RuntimeStateControl runtimeState() {
        return core.dataset().runtimeState();
    }

    @Override
    public RuntimeChanges runtimeChanges() {
        return core.diagnostics().runtimeChanges();
    }

    @Override
    public AccessControl access() {
        return core.clientState().access();
    }

    @Override
    public ReplicationControl replication() {
        return ports.replication();
    }

    @Override
    public SnapshotControl snapshots() {
        return ports.snapshots();
    }

    @Override
    public AppendOnlyControl appendOnly() {
        return core.writePath().aofBuffer().file();
    }

    @Override
    public ConfigControl config() {
        return ports.config();
    }

    @Override
    public MembershipControl membership() {
        return ports.membership();
    }

    @Override
    public MigrationControl migration() {
        return ports.migration();
    }

    @Override
    public NodeControl control() {
        return control.get();
    }

    @Override
    public long heapBudgetBytes() {
        return core.memoryLimits().propagationBudget().remainingBytes();
    }

    @Override
    public SharedBytes.Source offHeapBuffers() {
        return core.memoryLimits().pressure()::allocateForClient;
    }
}
