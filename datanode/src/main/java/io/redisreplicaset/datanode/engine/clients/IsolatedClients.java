package io.redisreplicaset.datanode.engine.clients;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.engine.port.ServerState;
import io.redisreplicaset.datanode.engine.propagation.ReplyGate;
import io.redisreplicaset.datanode.membership.WriteVerdict;
import java.util.List;

/// On a master that is cut off from the majority, disconnects the clients that only listen, and so would never see an
/// error.
///
/// Subscribers and blocked clients would miss what a new master publishes or pushes, and a client-side cache would
/// never be invalidated. `SUBSCRIBE` itself is not refused: libraries subscribe again after a reconnect, but not after
/// an error reply.
public final class IsolatedClients {
    /// The check interval. It also limits the reconnect rate of a subscriber that keeps returning to this data node.
    private static final long PERIOD_NANOS = 1_000_000_000L;

    private final ReplyGate replyGate;
    private final ClientRegistry clients;
    private final ServerState serverState;
    private final BlockedClients blocked;
    private long nextNanos = Long.MIN_VALUE;

    public IsolatedClients(
            ReplyGate replyGate, ClientRegistry clients, ServerState serverState, BlockedClients blocked) {
        this.replyGate = replyGate;
        this.clients = clients;
        this.serverState = serverState;
        this.blocked = blocked;
    }

    public void tick(long nowNanos) {
        if (nowNanos >= nextNanos
                && serverState.gate().readVerdict(nowNanos) instanceof WriteVerdict.Refuse(String error)) {
            nextNanos = nowNanos + PERIOD_NANOS;
            blocked.disconnectAll(error);
            List<Client> listeners = clients.all().stream()
                    .filter(client -> client.isOrdinary() && !client.isClosing())
                    .filter(client -> client.subscriptions().count() > 0 || client.tracking() != null)
                    .toList();
            listeners.forEach(replyGate::drop);
        }
    }
}
