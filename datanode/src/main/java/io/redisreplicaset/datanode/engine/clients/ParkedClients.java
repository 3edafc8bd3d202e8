package io.redisreplicaset.datanode.engine.clients;

import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.command.cluster.ClusterState;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.engine.dispatch.HoldRules;
import io.redisreplicaset.datanode.engine.port.ProcessControl;
import io.redisreplicaset.datanode.engine.propagation.ReplyGate;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Clients whose request waits for a pause to end, for replicas, for another server, for the disk or for shutdown.
/// Their later requests do not run until it is answered.
public final class ParkedClients {
    /// Callbacks that resume or answer a waiting client.
    public interface Service {
        /// Runs the request that waited. The client may be parked again after it.
        void retry(Client client, Request request);

        void answer(Client client, Consumer<RespWriter> answer);
    }

    private final NodeStats stats;
    private final ReplyGate replyGate;
    private final ProcessControl process;
    private final Supplier<Service> service;
    private final UnblockedClients unblocked;
    private final HeldRequests held;
    private final AckWaits forAcks = new AckWaits();

    /// Clients that wait briefly, for example for a disk write. Each is checked in every event-loop iteration.
    private final Set<Client> others = new LinkedHashSet<>();

    public ParkedClients(
            NodeStats stats,
            ReplyGate replyGate,
            ProcessControl process,
            Supplier<Service> service,
            UnblockedClients unblocked,
            HoldRules rules,
            ClientRegistry clients,
            ClusterState cluster) {
        this.stats = stats;
        this.replyGate = replyGate;
        this.process = process;
        this.service = service;
        this.unblocked = unblocked;
        this.held = new HeldRequests(rules, clients, cluster, this::retry);
    }

    /// Registers a client whose request must wait, in the queue for its block reason.
    public void add(Client client) {
        BlockReason reason = client.blockReason();
        if (reason instanceof BlockReason.ForAcks acks) {
            forAcks.add(client, acks);
        } else if (reason instanceof BlockReason.Postponed wait) {
            held.add(client, wait.reason());
        } else {
            others.add(client);
        }
    }

    public void remove(Client client) {
        forAcks.remove(client);
        held.remove(client);
        others.remove(client);
    }

    /// Whether a client is blocked in WAIT or WAITAOF.
    public boolean hasAckWaiters() {
        return !forAcks.isEmpty();
    }

    /// Resumes or answers the clients whose wait is over.
    public void serve(long nowNanos) {
        held.release(nowNanos);
        if (!others.isEmpty()) {
            List.copyOf(others).forEach(this::serve);
        }
        for (Client client : forAcks.due(nowNanos)) {
            if (client.blockReason() instanceof BlockReason.ForAcks acks) {
                answer(client, acks.count()::write);
            }
        }
    }

    /// Answers the operator's commands that were waiting for a disk write. Called during a long script, so that the
    /// script does not block a failover.
    ///
    /// @param refusesClients whether to also process the requests that wait for the script; most get `-BUSY`
    public void serveDuringScript(boolean refusesClients) {
        for (Client client : List.copyOf(others)) {
            if (client.isControl() && client.blockReason() instanceof BlockReason.ForDisk) {
                serve(client);
            }
        }
        if (refusesClients) {
            held.releaseDuringScript();
        }
    }

    private void serve(Client client) {
        switch (client.blockReason()) {
            case null -> remove(client);
            case BlockReason.ForDisk(var answer) -> {
                if (answer.isKnown()) {
                    answer(client, answer::write);
                }
            }
            case BlockReason.ForTransfer wait -> {
                if (wait.transfer().isOver()) {
                    remove(client);
                    run(client, client.retryAfterTransfer(wait));
                }
            }
            case BlockReason.ForScan scan -> {
                if (scan.advance()) {
                    answer(client, scan::write);
                }
            }
            case BlockReason.ForShutdown() -> answerShutdown(client);
            case BlockReason.ForAcks _, BlockReason.ForKeys _, BlockReason.Postponed _ ->
                throw new IllegalStateException(
                        "client " + client.id() + " is in the wrong wait queue for its block reason");
        }
    }

    /// Whether the event loop must call [#serve(long)] again instead of sleeping, because no I/O event would wake it.
    public boolean hasReadyClients() {
        return held.isDue()
                || (!others.isEmpty()
                        && others.stream().anyMatch(client -> client.blockReason() instanceof BlockReason.ForScan));
    }

    private void retry(Client client, Request request) {
        request.retain();
        removeAndUnpark(client);
        run(client, request);
        request.release();
    }

    private void run(Client client, Request request) {
        service.get().retry(client, request);
        if (!client.isBlocked()) {
            client.endRetry();
        }
        unblocked.add(client);
    }

    private void answerShutdown(Client client) {
        if (!process.isShuttingDown() && !process.isShutdownPending()) {
            answer(client, reply -> reply.error("ERR Errors trying to SHUTDOWN. Check logs."));
        }
    }

    private void answer(Client client, Consumer<RespWriter> answer) {
        removeAndUnpark(client);
        service.get().answer(client, answer);
        unblocked.add(client);
    }

    private void removeAndUnpark(Client client) {
        remove(client);
        client.unblock();
    }

    void disconnectWithError(Client client, String error) {
        removeAndUnpark(client);
        client.closeAfterReply();
        if (client.heldBytes() > 0) {
            // Disconnect without sending the error. An earlier reply is still unsent, so the client would take the
            // error for that reply.
            replyGate.drop(client);
            return;
        }
        int sentBytes = client.connection().sendError(error);
        stats.netOutputBytes += sentBytes;
        client.connection().closeAfterFlush();
    }
}
