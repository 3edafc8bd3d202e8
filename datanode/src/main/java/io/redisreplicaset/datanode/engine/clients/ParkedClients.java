package io.redisreplicaset.datanode.engine.clients;

import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.cluster.ClusterState;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.engine.dispatch.Admission;
import io.redisreplicaset.datanode.engine.limits.MemoryLimits;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.EnginePorts;
import io.redisreplicaset.datanode.engine.port.ProcessControl;
import io.redisreplicaset.datanode.engine.propagation.ReplyGate;
import io.redisreplicaset.datanode.engine.state.PauseGate;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Clients whose request waits for a pause to end, for replicas, for another server, for the disk or for shutdown.
/// Their later requests do not run until it is answered.
public final class ParkedClients {
    /// Callbacks that resume or answer a waiting client.
    public interface Service {
        /// Runs the request that waited. The client may be parked again after it.
        void run(Client client, Request request);

        void answer(Client client, Consumer<RespWriter> answer);

        /// Sends a reply to a waiting client. Unlike `answer`, it may be called while another client's requests
        /// are running.
        void answerMeanwhile(Client client, Consumer<RespWriter> answer);
    }

    private final Clock clock;
    private final NodeStats stats;
    private final ReplyGate replyGate;
    private final MemoryLimits memoryLimits;
    private final ProcessControl process;
    private final PauseGate pause;
    private final Admission admission;
    private final ClusterState cluster;
    private final Service service;
    private final UnblockedClients unblocked;
    private final AckWaits forAcks = new AckWaits();

    /// Clients that wait for a server-wide pause, such as CLIENT PAUSE, to end. They all resume together.
    private final Set<Client> paused = new LinkedHashSet<>();

    /// Clients that wait briefly, for example for memory or a disk write. Each is checked in every event-loop
    /// iteration.
    private final Set<Client> others = new LinkedHashSet<>();

    /// Clients that wait for other shards. They are retried when [ClusterState#version] changes.
    private final Set<Client> forCluster = new LinkedHashSet<>();

    private long clusterVersion;

    public ParkedClients(
            Clock clock,
            NodeStats stats,
            ReplyGate replyGate,
            MemoryLimits memoryLimits,
            EnginePorts ports,
            PauseGate pause,
            Admission admission,
            ClusterState cluster,
            Service service,
            UnblockedClients unblocked) {
        this.unblocked = unblocked;
        this.clock = clock;
        this.stats = stats;
        this.replyGate = replyGate;
        this.memoryLimits = memoryLimits;
        this.process = ports.process();
        this.pause = pause;
        this.admission = admission;
        this.cluster = cluster;
        this.service = service;
    }

    /// Registers a client whose request must wait, in the queue for its block reason.
    public void add(Client client) {
        BlockReason reason = client.blockReason();
        if (reason instanceof BlockReason.ForAcks acks) {
            forAcks.add(client, acks);
        } else if (reason instanceof BlockReason.Postponed wait && wait.until() == BlockReason.Until.END_OF_PAUSE) {
            paused.add(client);
        } else if (reason instanceof BlockReason.Postponed wait && wait.until() == BlockReason.Until.CLUSTER_CHANGE) {
            forCluster.add(client);
        } else {
            others.add(client);
        }
    }

    public void remove(Client client) {
        forAcks.remove(client);
        paused.remove(client);
        forCluster.remove(client);
        others.remove(client);
    }

    /// Resumes or answers the clients whose wait is over.
    public void serve(long nowNanos) {
        if (!paused.isEmpty()) {
            pause.endIfOver(clock.unixMillis());
            if (isPauseOver(nowNanos)) {
                serve(paused, nowNanos);
            }
        }
        cluster.expireWait(nowNanos);
        if (clusterVersion != cluster.version()) {
            clusterVersion = cluster.version();
            serve(forCluster, nowNanos);
        }
        serve(others, nowNanos);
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
    public void serveDuringScript(boolean refusesClients, long nowNanos) {
        for (Client client : List.copyOf(others)) {
            boolean isPromise = client.isControl() && client.blockReason() instanceof BlockReason.ForDisk;
            if (isPromise || (refusesClients && client.waitsForEndOfIteration())) {
                serve(client, nowNanos);
            }
        }
    }

    private void serve(Set<Client> clients, long nowNanos) {
        if (!clients.isEmpty()) {
            // Iterate over a copy: a resumed request may block its client again, or disconnect others.
            List.copyOf(clients).forEach(client -> serve(client, nowNanos));
        }
    }

    private void serve(Client client, long nowNanos) {
        // Scripts take this shortcut, so that the first one does not wait 2 ms for the JVM to link the type switch.
        if (client.blockReason() instanceof BlockReason.Postponed wait) {
            retryIfDue(client, wait, nowNanos);
            return;
        }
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

    private void retryIfDue(Client client, BlockReason.Postponed wait, long nowNanos) {
        boolean isDue = switch (wait.until()) {
            case END_OF_ITERATION, CLUSTER_CHANGE -> true;
            case END_OF_PAUSE -> isPauseOver(nowNanos);
            case MEMORY_IS_FREE -> !memoryLimits.writeThrottle().holds(client, wait.request());
            case REPLIES_HAVE_LEFT -> mayResume(client);
        };
        if (isDue && !client.isClosing()) {
            retry(client, wait.request());
        }
    }

    private boolean isPauseOver(long nowNanos) {
        return !pause.isPaused(clock.unixMillis()) && !admission.parks(nowNanos);
    }

    /// Whether a request that was waiting for slots, memory or output can now run. If so, the event loop must
    /// call [#serve(long)] again instead of sleeping, because no I/O event would wake it.
    public boolean hasReadyClients() {
        if (clusterVersion != cluster.version()) {
            return true;
        }
        if (others.isEmpty()) {
            return false;
        }
        return others.stream()
                .anyMatch(client -> (client.waitsForReplies() && mayResume(client))
                        || hasMemoryNow(client)
                        || client.blockReason() instanceof BlockReason.ForScan);
    }

    private boolean hasMemoryNow(Client client) {
        return client.blockReason() instanceof BlockReason.Postponed wait
                && wait.until() == BlockReason.Until.MEMORY_IS_FREE
                && !client.isClosing()
                && !memoryLimits.writeThrottle().holds(client, wait.request());
    }

    private boolean mayResume(Client client) {
        return !client.isClosing() && !memoryLimits.outputBudget().postpones(client, true);
    }

    private void retry(Client client, Request request) {
        request.retain();
        removeAndUnpark(client);
        run(client, request);
        request.release();
    }

    private void run(Client client, Request request) {
        service.run(client, request);
        if (!client.isBlocked()) {
            client.endRetry();
        }
        unblocked.add(client);
    }

    /// CLIENT UNBLOCK: ends a WAIT early.
    ///
    /// @return whether the client was in WAIT or WAITAOF
    public boolean endWait(Client client, boolean isError) {
        if (!(client.blockReason() instanceof BlockReason.ForAcks acks)) {
            return false;
        }
        remove(client);
        service.answerMeanwhile(client, reply -> {
            if (isError) {
                BlockedClients.failForced(stats, client, reply);
            } else {
                acks.count().write(reply);
            }
        });
        return true;
    }

    private void answerShutdown(Client client) {
        if (!process.isShuttingDown() && !process.isShutdownPending()) {
            answer(client, reply -> reply.error("ERR Errors trying to SHUTDOWN. Check logs."));
        }
    }

    private void answer(Client client, Consumer<RespWriter> answer) {
        removeAndUnpark(client);
        service.answer(client, answer);
        unblocked.add(client);
    }

    private void removeAndUnpark(Client client) {
        remove(client);
        client.unblock();
    }

    /// Sends `error` to the matching clients and disconnects them.
    public void disconnectWithError(Predicate<Client> selector, String error) {
        List<Client> all = Stream.of(paused, forCluster, others, forAcks.all())
                .flatMap(Collection::stream)
                .toList();
        for (Client client : all) {
            if (selector.test(client)) {
                disconnectWithError(client, error);
            }
        }
    }

    private void disconnectWithError(Client client, String error) {
        removeAndUnpark(client);
        client.closeAfterReply();
        if (client.heldBytes() > 0) {
            // Disconnect without sending the error. An earlier reply is still unsent, so the client would take the
            // error for that reply.
            replyGate.drop(client);
            return;
        }
        // Use a separate writer: the engine's shared one may hold another client's replies.
        RespWriter finalReply = new RespWriter(128);
        finalReply.error(error);
        stats.netOutputBytes += finalReply.length();
        client.connection().send(finalReply.buffer(), 0, finalReply.length());
        client.connection().closeAfterFlush();
    }
}
