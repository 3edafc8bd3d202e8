package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.clients.BlockedClients;
import io.redisreplicaset.datanode.engine.clients.ConnectionLimit;
import io.redisreplicaset.datanode.engine.clients.ParkedClients;
import io.redisreplicaset.datanode.engine.clients.WaitingClients;
import io.redisreplicaset.datanode.engine.dispatch.Dispatcher;
import io.redisreplicaset.datanode.engine.dispatch.Monitors;
import io.redisreplicaset.datanode.engine.dispatch.PipelinePrefetcher;
import io.redisreplicaset.datanode.engine.dispatch.ReplicaStrayReply;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.port.Environment;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.replication.master.SendPacer.Occasion;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespProtocolException;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.function.Consumer;

/// Runs clients' requests and passes their replies on. Main thread only.
public final class Engine implements ParkedClients.Service {
    /// While a pipeline runs, its replies are flushed whenever they exceed this size, so that they do not pile up
    /// in memory.
    private static final int MAX_GATHERED_BYTES = 512 * 1024;

    private final Environment env;
    private final ServerContext node;
    private final WritePath writePath;
    private final MemoryLimits memoryLimits;
    private final Dispatcher dispatcher;
    private final PipelinePrefetcher prefetch;
    private final Iteration iteration;
    private final ConnectionLimit limit;
    private final Monitors monitors;
    private final WaitingClients waiting;
    private RespWriter replies;

    Engine(
            Environment env,
            ServerContext node,
            WritePath writePath,
            MemoryLimits memoryLimits,
            Dispatcher dispatcher,
            PipelinePrefetcher prefetch,
            Iteration iteration,
            ConnectionLimit limit,
            Monitors monitors,
            WaitingClients waiting) {
        this.env = env;
        this.node = node;
        this.writePath = writePath;
        this.memoryLimits = memoryLimits;
        this.dispatcher = dispatcher;
        this.prefetch = prefetch;
        this.iteration = iteration;
        this.limit = limit;
        this.monitors = monitors;
        this.waiting = waiting;
        this.replies = newReplies();
    }

    private RespWriter newReplies() {
        return memoryLimits.newReplies(16 * 1024);
    }

    /// Prepares to run a batch of requests that arrived together from one client, such as a pipeline.
    public void beginBurst(Client client) {
        iteration.beginWork(false);
        if (client.isControl()) {
            // A switchover waits for the offset that the operator is given, so that must cover all held replies.
            writePath.readBarrier().appendIfDue();
        }
        dispatcher.beginBurst();
        dispatcher.maxOutput(
                client.outputLimit(env.settings().get(Directives.OUTPUT_LIMITS)).hardBytes());
        replies.clear();
        replies.protocol(client.protocol());
        client.pushes().running(replies);
        client.interacted(dispatcher.nowMillis());
    }

    public PipelinePrefetcher prefetcher() {
        return prefetch;
    }

    /// Runs one request.
    ///
    /// @return whether the client's next request may run; false if the client is now blocked, postponed or closing
    public boolean run(Client client, Request request) {
        if (request.count() == 0 && client.isReplica()) {
            node.replication().recordKeepalive(client);
            return true;
        }
        if (limit.refuses(client, request)) {
            replies.error(ConnectionLimit.REFUSAL);
            client.closeAfterReply();
            return false;
        }
        boolean wasMonitor = client.isMonitor();
        dispatcher.run(client, request, replies);
        if (client.isMonitor() != wasMonitor) {
            monitors.recount();
        }
        if (BlockedClients.isBlocked(client)) {
            waiting.blocked().add(client);
            return false;
        }
        if (client.isBlocked()) {
            waiting.parked().add(client);
            return false;
        }
        if (!dispatcher.scriptYield().isActive()) {
            waiting.blocked().serve();
        }
        if (replies.length() > MAX_GATHERED_BYTES && !client.isReplica()) {
            passReplies(client);
        }
        return !client.isClosing();
    }

    private void passReplies(Client client) {
        node.stats().netOutputBytes += replies.length();
        writePath.passReplies(client, replies, dispatcher.touchedData(), dispatcher.burstNanos());
        replies.clear();
    }

    /// Finishes a client's batch of requests and sends the replies. They may first have to wait until enough
    /// replicas have acknowledged the writes.
    public void endBurst(Client client) {
        client.pushes().stopped();
        client.interacted(dispatcher.nowMillis());
        if (client.isReplica() && replies.length() > 0) {
            ReplicaStrayReply.drop(env.log(), client, replies);
            return;
        }
        passReplies(client);
        iteration.stampAnnouncements();
        writePath.replyGate().closeAfterReplies(client);
        boolean _ = node.replication().offerStream(Occasion.MID_ITERATION, dispatcher.burstNanos());
    }

    /// Replies to malformed input with a protocol error, and disconnects the client.
    public void protocolError(Client client, RespProtocolException error) {
        error.limitViolation().ifPresent(cause -> memoryLimits.report().refused(client, cause));
        String reason = String.valueOf(error.getMessage());
        env.log()
                .verbose("Protocol error (" + reason + ") from client: id=" + client.id() + " addr="
                        + client.connection().remoteAddress());
        replies.error("ERR Protocol error: " + reason);
        client.closeAfterReply();
    }

    @Override
    public void retry(Client client, Request request) {
        beginBurst(client);
        boolean _ = run(client, request);
        endBurst(client);
    }

    @Override
    public void answer(Client client, Consumer<RespWriter> answer) {
        beginBurst(client);
        dispatcher.resumeCommandOf(client);
        dispatcher.answer(client, replies, answer);
        endBurst(client);
    }

    /// Runs other clients' requests in the middle of a script, whose client's replies are still being gathered.
    void withSeparateReplies(Runnable requests) {
        RespWriter interrupted = replies;
        replies = newReplies();
        requests.run();
        replies = interrupted;
    }
}
