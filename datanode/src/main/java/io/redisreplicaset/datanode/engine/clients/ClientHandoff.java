package io.redisreplicaset.datanode.engine.clients;

import io.redisreplicaset.datanode.command.ServerContext;
import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.command.client.Tracking;
import io.redisreplicaset.datanode.command.notify.Invalidations;
import io.redisreplicaset.datanode.command.spec.ErrorReply;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.port.NodeLog;
import io.redisreplicaset.datanode.engine.propagation.HeldAnnouncements;
import io.redisreplicaset.datanode.engine.propagation.WritePath;
import io.redisreplicaset.datanode.engine.state.ClientState;
import io.redisreplicaset.datanode.resp.Request;
import io.redisreplicaset.datanode.resp.RespWriter;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Moves clients to the new master during a planned switchover, without closing their connections.
///
/// Requests that have not started yet run on the new master. A client is disconnected instead if it has a half-finished
/// request, or state that cannot be moved, such as client tracking.
public final class ClientHandoff {
    /// An upper bound on the bytes that RESP encoding adds to each argument.
    private static final int ARGUMENT_BYTES = 16;

    private static final int SPARE_BYTES = 64;

    private static final int MAX_REWRITTEN_BYTES = 1024 * 1024;

    private final Clock clock;
    private final NodeLog log;
    private final WritePath writePath;
    private final ClientState clientState;
    private final ServerContext node;

    public ClientHandoff(Clock clock, NodeLog log, WritePath writePath, ClientState clientState, ServerContext node) {
        this.clock = clock;
        this.log = log;
        this.writePath = writePath;
        this.clientState = clientState;
        this.node = node;
    }

    /// Moves every eligible client to the new master. This node then cleans up as if the client had disconnected.
    public void handOffAll() {
        Set<Long> redirectTargets = clientState.clients().all().stream()
                .map(client -> Tracking.redirectOf(client.tracking()))
                .collect(Collectors.toSet());
        Map<Client, HeldAnnouncements> held =
                writePath.replyGate().transferable(writePath.stream().offset());
        List<Client> leaving = clientState.clients().all().stream()
                .filter(client -> canHandOff(client) && !redirectTargets.contains(client.id()))
                // Do not move a client whose replies still wait for replica acks. This node is no longer master, so it
                // cannot confirm those writes.
                .filter(client -> client.heldBytes() == 0 || held.containsKey(client))
                // The next master would not know that a write was overtaken here.
                .filter(client -> !clientState.clients().mayHaveAbandoned(client))
                // Connections move to the new master a few at a time, so active clients go before idle ones.
                .sorted(Comparator.comparing(ClientHandoff::isIdle))
                .toList();
        int handedOff = 0;
        for (Client client : leaving) {
            Optional<byte[]> state =
                    SerializedSession.of(client, writePath.stream(), writePath.mastership(), held.get(client));
            Optional<ByteBuffer> waiting = bytesOfWaitingRequest(client);
            if (state.isPresent() && waiting.isPresent() && client.connection().handOff(state.get(), waiting.get())) {
                handedOff++;
            }
        }
        clientState.pubSub().recent().forget();
        log.notice("Clients handed off to the next master: " + handedOff);
    }

    private static boolean canHandOff(Client client) {
        boolean hasNothingHalfDone = switch (client.blockReason()) {
            case null -> true;
            // A client cannot move to the new master in the middle of MIGRATE, when its keys are sent but not yet
            // deleted.
            case BlockReason.Postponed _ -> client.transferred() == null;
            case BlockReason.ForKeys _ -> true;
            case BlockReason.ForAcks _,
                    BlockReason.ForTransfer _,
                    BlockReason.ForDisk _,
                    BlockReason.ForScan _,
                    BlockReason.ForShutdown _ -> false;
        };
        return client.isOrdinary()
                && !client.isClosing()
                && hasNothingHalfDone
                && client.tracking() == null
                && !Invalidations.isSubscriber(client)
                && !client.isMonitor();
    }

    private static boolean isIdle(Client client) {
        return !client.isBlocked() && client.subscriptions().count() == 0;
    }

    private Optional<ByteBuffer> bytesOfWaitingRequest(Client client) {
        return switch (client.blockReason()) {
            case BlockReason.Postponed postponed -> bytesOf(postponed.request(), Long.MAX_VALUE);
            case BlockReason.ForKeys blocked -> bytesOf(blocked.request(), blocked.deadlineNanos());
            case null, default -> Optional.of(ByteBuffer.allocate(0));
        };
    }

    /// Serializes the request into a presized buffer, in one copy, because it may take 1/4 of the heap.
    ///
    /// @param deadlineNanos the deadline of a blocked command; `Long.MAX_VALUE` for none
    /// @return empty if the request is too large or memory is short
    private Optional<ByteBuffer> bytesOf(Request request, long deadlineNanos) {
        long size = request.argumentBytes() + (long) request.count() * ARGUMENT_BYTES + SPARE_BYTES;
        if (size > Connection.MAX_HANDOFF_BYTES
                || !clientState.clients().queryBufferBudget().hasForSmall(size)) {
            return Optional.empty();
        }
        RespWriter out = new RespWriter((int) size);
        // Reduce a blocking command's timeout to the time remaining. Skip this for a huge command, because changing an
        // argument copies the command twice.
        boolean shortens = deadlineNanos != Long.MAX_VALUE && size <= MAX_REWRITTEN_BYTES;
        out.request(shortens ? RemainingTimeout.apply(request, deadlineNanos - clock.nanos()) : request);
        return Optional.of(ByteBuffer.wrap(out.buffer(), 0, out.length()));
    }

    /// Restores the session of a client that was moved here from the old master. Call between two requests. On
    /// failure the client gets an error and is disconnected.
    ///
    /// @param state the session as serialized by a trusted node; empty for a client that has not been served yet
    public void receive(Client client, byte[] state) {
        try {
            SerializedSession.restore(node, client, state, writePath.mastership());
        } catch (ErrorReply refused) {
            log.verbose("Client id=" + client.id() + " can't be restored after handoff: " + refused.text());
            client.closeAfterReply();
            client.connection()
                    .sendError("READONLY The set has another master, which can't take this connection over: "
                            + refused.text());
            client.connection().closeAfterFlush();
        }
    }
}
