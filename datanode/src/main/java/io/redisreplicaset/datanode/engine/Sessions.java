package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.command.AccessControl;
import io.redisreplicaset.datanode.command.Command;
import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.command.spec.CommandFlag;
import io.redisreplicaset.datanode.command.spec.CommandSpec;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.clients.ClientHandoff;
import io.redisreplicaset.datanode.engine.clients.ConnectionLimit;
import io.redisreplicaset.datanode.engine.clients.SerializedSession;
import io.redisreplicaset.datanode.engine.clients.WaitingClients;
import io.redisreplicaset.datanode.engine.dispatch.CommandFailures;
import io.redisreplicaset.datanode.engine.dispatch.Monitors;
import io.redisreplicaset.datanode.engine.limits.EvictionDemand.Storage;
import io.redisreplicaset.datanode.engine.limits.LimitReport;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.limits.MemoryPressure;
import io.redisreplicaset.datanode.engine.limits.OutputBufferBudget;
import io.redisreplicaset.datanode.engine.limits.PausedUploads;
import io.redisreplicaset.datanode.engine.limits.Reservations;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.EventLoopTask;
import io.redisreplicaset.datanode.engine.propagation.ReplyGate;
import io.redisreplicaset.datanode.resp.Request;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The engine as client connections see it: their start and end, and the limits on their buffers. Main thread only.
public final class Sessions {
    private final ServerContext node;
    private final Clock clock;
    private final ReplyGate replyGate;
    private final MemoryLimits memoryLimits;
    private final List<EventLoopTask> tasks;
    private final Engine engine;
    private final CommandFailures failures;
    private final ConnectionLimit limit;
    private final Monitors monitors;
    private final WaitingClients waiting;
    private final ClientHandoff handoff;

    Sessions(
            ServerContext node,
            Clock clock,
            ReplyGate replyGate,
            MemoryLimits memoryLimits,
            List<EventLoopTask> tasks,
            Engine engine,
            CommandFailures failures,
            ConnectionLimit limit,
            Monitors monitors,
            WaitingClients waiting,
            ClientHandoff handoff) {
        this.node = node;
        this.clock = clock;
        this.replyGate = replyGate;
        this.memoryLimits = memoryLimits;
        this.tasks = tasks;
        this.engine = engine;
        this.failures = failures;
        this.limit = limit;
        this.monitors = monitors;
        this.waiting = waiting;
        this.handoff = handoff;
    }

    public Engine engine() {
        return engine;
    }

    /// Registers an accepted connection.
    ///
    /// @return the new client, or null if `maxclients` is reached: the connection then gets an error and is closed
    public @Nullable Client connected(Connection connection) {
        node.stats().connectionsReceived++;
        if (!limit.tryFreeSlot()) {
            limit.refuse(connection);
            return null;
        }
        Client client = new Client(node.clients().newId(), connection, clock.unixMillis());
        node.access().assignDefaultUser(client);
        client.pushes().deliversThrough(replyGate::deliver, failures::closeForOutputLimit);
        client.pushes().announcesThrough(replyGate::announce);
        limit.connecting(client);
        node.clients().add(client);
        tasks.forEach(part -> part.onClientConnected(client));
        return client;
    }

    /// Frees a client's subscriptions, watched keys and other state after its connection has closed.
    public void disconnected(Client client) {
        node.clients().remove(client);
        memoryLimits.use().recount(client, true);
        memoryLimits.writeThrottle().waits().forget(client);
        limit.onDisconnect(client);
        node.pubSubOf(client).unsubscribeAll(client);
        node.watches().unwatchAll(client);
        node.invalidations().stop(client);
        replyGate.forget(client);
        waiting.remove(client);
        if (client.isMonitor()) {
            monitors.recount();
        }
        tasks.forEach(part -> part.onClientDisconnected(client));
        client.unblock();
        client.endRetry();
        client.transaction(null);
    }

    void close(Client client) {
        client.connection().close();
        disconnected(client);
    }

    /// Updates the client's memory accounting after a read or write changed its buffers.
    public void recount(Client client) {
        memoryLimits.use().recount(client, false);
    }

    /// Takes over a client from the old master during a planned change of master. `state` is the client's
    /// serialized session; see [ClientHandoff#receive].
    public void receive(Client client, byte[] state) {
        handoff.receive(client, state);
    }

    /// The state for [#receive] that only marks a client as external.
    public static byte[] stateOfNewExternalClient() {
        return SerializedSession.ofNewExternalClient();
    }

    public OutputBufferBudget outputBudget() {
        return memoryLimits.outputBudget();
    }

    public MemoryPressure pressure() {
        return memoryLimits.pressure();
    }

    public Reservations reservations() {
        return memoryLimits.reservations();
    }

    public LimitReport limitReport() {
        return memoryLimits.report();
    }

    public PausedUploads uploads() {
        return memoryLimits.uploads();
    }

    /// Whether the request's command, judged by its name alone, may write.
    public boolean mayWrite(Request request) {
        Command command = node.commands().find(request);
        return command != null
                && (command.spec().has(CommandFlag.WRITE) || command.spec().has(CommandFlag.RUNS_SCRIPT));
    }

    /// How the request's command, judged by its name alone, would store the large argument at `index`.
    public Storage storageOf(Client client, Request request, int index) {
        Command command = node.commands().find(request);
        if (command == null) {
            return Storage.NONE;
        }
        CommandSpec spec = command.spec();
        boolean stores = (spec.has(CommandFlag.DENYOOM) || spec.has(CommandFlag.RUNS_SCRIPT))
                && (client.user().isUnrestricted() || client.user().denial(spec.name(), request, List.of()) == null);
        if (!stores) {
            return Storage.NONE;
        }
        // An extended type may read the argument off-heap, but stores it in a form of its own.
        return spec.acceptsOffHeapAt(index) && spec.extendedType() == null ? Storage.AS_RECEIVED : Storage.COPIED;
    }

    public void log(String line) {
        node.control().log(line);
    }

    public Settings settings() {
        return node.settings();
    }

    public ClientRegistry clients() {
        return node.clients();
    }

    public NodeStats stats() {
        return node.stats();
    }

    public AccessControl access() {
        return node.access();
    }
}
