package io.redisreplicaset.datanode.engine.clients;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.Connection;
import io.redisreplicaset.datanode.command.stats.NodeStats;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.config.Settings;
import io.redisreplicaset.datanode.engine.port.Clock;
import io.redisreplicaset.datanode.engine.state.ClientState;
import io.redisreplicaset.datanode.membership.IdentifierRules;
import io.redisreplicaset.datanode.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Enforces `maxclients`, with extra slots reserved for the operator and the other nodes. Without those slots,
/// applications that use up all connections would make a master look dead and cause repeated failovers.
///
/// A connection over the limit has one second to prove with `AUTH` that it comes from the operator or a node. Otherwise
/// it gets the usual error. If the reserved slots fill up, the oldest unidentified connection is rejected in favor of
/// the new one.
///
/// Near the limit, the oldest unauthenticated connections are closed, so that they cannot use up the slots either.
public final class ConnectionLimit {
    public static final String REFUSAL = "ERR max number of clients reached";

    /// Connections allowed beyond `maxclients`: two for each other node (heartbeat and replication), and two for
    /// each operator instance.
    static final int RESERVED_SLOTS = 2 * IdentifierRules.MAX_PEERS + 10;

    static final long AUTH_TIMEOUT_MILLIS = 1000;

    /// When only this many `maxclients` slots remain free, old unauthenticated connections are closed, provided
    /// that there are more than this many of them.
    private static final int LOGIN_SLOTS = 32;

    private final Settings settings;
    private final Clock clock;
    private final NodeStats stats;
    private final ClientState clientState;
    private final boolean isMember;

    /// Connections beyond `maxclients` that have not yet logged in as the operator or another node, oldest first.
    private final Set<Client> overLimitClients = new LinkedHashSet<>();

    public ConnectionLimit(Settings settings, Clock clock, NodeStats stats, ClientState clientState, boolean isMember) {
        this.settings = settings;
        this.clock = clock;
        this.stats = stats;
        this.clientState = clientState;
        this.isMember = isMember;
    }

    private boolean isReached() {
        return clientState.clients().size() >= settings.getLong(Directives.MAX_CLIENTS);
    }

    /// Frees a slot for a new connection if needed.
    ///
    /// @return whether a slot is available
    public boolean tryFreeSlot() {
        closeAnonymousIfCrowded();
        if (!isReached()) {
            return true;
        }
        return isMember && (!areReservedSlotsFull() || refuseOldestOverLimit());
    }

    /// Near `maxclients`, closes the older half of the unauthenticated connections. Closing many at once keeps a
    /// connection flood from triggering a scan of all clients on every accept.
    private void closeAnonymousIfCrowded() {
        long evictionThreshold = settings.getLong(Directives.MAX_CLIENTS) - LOGIN_SLOTS;
        if (clientState.clients().size() < evictionThreshold
                || !clientState.access().needsLogin()) {
            return;
        }
        List<Client> anonymous = clientState.clients().all().stream()
                .filter(client -> !client.isAuthenticated() && client.kind() == Client.Kind.NORMAL)
                .filter(client -> !overLimitClients.contains(client))
                .toList();
        if (anonymous.size() > LOGIN_SLOTS) {
            for (Client client : anonymous.subList(0, anonymous.size() / 2)) {
                if (!client.isClosing()) {
                    stats.connectionsRejected++;
                }
                client.connection().close();
            }
        }
    }

    /// Whether the extra connection slots for the operator and other nodes are all in use. The total client count
    /// is not enough to tell, because ordinary clients can exceed `maxclients` after it is lowered.
    private boolean areReservedSlotsFull() {
        long all = settings.getLong(Directives.MAX_CLIENTS) + RESERVED_SLOTS;
        return clientState.clients().size() >= all
                && clientState.clients().all().stream()
                                .filter(client -> client.isControl() || overLimitClients.contains(client))
                                .count()
                        >= RESERVED_SLOTS;
    }

    private boolean refuseOldestOverLimit() {
        Optional<Client> first =
                overLimitClients.stream().filter(client -> !client.isControl()).findFirst();
        first.ifPresent(client -> {
            overLimitClients.remove(client);
            refuse(client.connection());
        });
        return first.isPresent();
    }

    /// Records a new connection that exceeds `maxclients`. Call before adding it to the client registry.
    public void connecting(Client client) {
        if (isReached()) {
            overLimitClients.add(client);
        }
    }

    public void onDisconnect(Client client) {
        overLimitClients.remove(client);
    }

    /// Whether to reject the client: it is over `maxclients`, is not internal, and sent a command other than AUTH.
    public boolean refuses(Client client, Request request) {
        if (overLimitClients.isEmpty() || !overLimitClients.contains(client)) {
            return false;
        }
        if (client.isControl()) {
            overLimitClients.remove(client);
            return false;
        }
        boolean isRefused = request.count() > 0 && !request.is(0, "auth");
        if (isRefused) {
            stats.connectionsRejected++;
            overLimitClients.remove(client);
        }
        return isRefused;
    }

    public void refuse(Connection connection) {
        stats.connectionsRejected++;
        byte[] reply = ("-" + REFUSAL + "\r\n").getBytes(StandardCharsets.US_ASCII);
        connection.send(reply, 0, reply.length);
        connection.closeAfterFlush();
    }

    /// Rejects connections beyond `maxclients` that have not logged in as the operator or another node within one
    /// second.
    public void refuseSilent() {
        long latest = clock.unixMillis() - AUTH_TIMEOUT_MILLIS;
        overLimitClients.removeIf(client -> {
            boolean isRefused = !client.isControl() && client.createdMillis() < latest;
            if (isRefused) {
                refuse(client.connection());
            }
            return isRefused;
        });
    }
}
