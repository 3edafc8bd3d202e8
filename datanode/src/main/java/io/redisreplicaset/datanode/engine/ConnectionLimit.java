package io.redisreplicaset.datanode.engine;

import io.redisreplicaset.datanode.command.Client;
import io.redisreplicaset.datanode.command.Connection;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.membership.Bounds;
import io.redisreplicaset.datanode.resp.Request;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// `maxclients`, and behind it some places for the set itself. Applications that use up all connections must not make a
/// master look dead to its peers and its coordinator, or they would bring a failover about, and then the next one.
///
/// Who somebody is shows only when it has logged in. So one connection too many is heard, for `AUTH` alone and for a
/// second at most, and refused then as it would have been at once. It has less time where many come together: then the
/// first of them gives way to the next, so that they can't hold the places of the set among themselves.
///
/// Connections that never log in can't use up the places either: the older ones are closed before the limit is reached.
public final class ConnectionLimit {
    public static final String REFUSAL = "ERR max number of clients reached";

    /// Each peer may come with a heartbeat and a replication link; the rest is for coordinators, two connections each.
    static final int PLACES_FOR_THE_SET = 2 * Bounds.MAX_PEERS + 10;

    static final long PATIENCE_MILLIS = 1000;

    /// So many connections may always be on their way to a login, and so many places are kept free of further ones.
    private static final int PLACES_FOR_LOGINS = 32;

    private final EngineCore core;
    private final boolean isMember;

    /// Connected beyond the limit, and not known to be of the set. Who came first is the first.
    private final Set<Client> strangers = new LinkedHashSet<>();

    ConnectionLimit(EngineCore core, boolean isMember) {
        this.core = core;
        this.isMember = isMember;
    }

    private boolean isReached() {
        return core.clients().size() >= core.settings().whole(Directives.MAX_CLIENTS);
    }

    /// Makes room for one more, whoever it may be.
    ///
    /// @return whether there is any
    boolean makeRoom() {
        closeAnonymousIfCrowded();
        if (!isReached()) {
            return true;
        }
        return isMember && (!placesOfTheSetAreTaken() || refuseFirstStranger());
    }

    /// Half of the connections without a login go at once, so that a flood of them causes few walks over all clients.
    private void closeAnonymousIfCrowded() {
        long crowd = core.settings().whole(Directives.MAX_CLIENTS) - PLACES_FOR_LOGINS;
        if (core.clients().size() < crowd || !core.access().needsLogin()) {
            return;
        }
        List<Client> anonymous = core.clients().all().stream()
                .filter(client -> !client.isAuthenticated() && client.kind() == Client.Kind.NORMAL)
                .filter(client -> !strangers.contains(client))
                .toList();
        if (anonymous.size() > PLACES_FOR_LOGINS) {
            for (Client client : anonymous.subList(0, anonymous.size() / 2)) {
                if (!client.isClosing()) {
                    core.stats().connectionsRejected++;
                }
                client.connection().close();
            }
        }
    }

    /// Clients that were here before `maxclients` was lowered keep their connections, and take no place of the set's.
    /// So those who do are counted, which takes a while only where there are more clients than there should be.
    private boolean placesOfTheSetAreTaken() {
        long all = core.settings().whole(Directives.MAX_CLIENTS) + PLACES_FOR_THE_SET;
        return core.clients().size() >= all
                && core.clients().all().stream()
                                .filter(client -> client.isControl() || strangers.contains(client))
                                .count()
                        >= PLACES_FOR_THE_SET;
    }

    private boolean refuseFirstStranger() {
        Optional<Client> first =
                strangers.stream().filter(client -> !client.isControl()).findFirst();
        first.ifPresent(client -> {
            strangers.remove(client);
            refuse(client.connection());
        });
        return first.isPresent();
    }

    /// Before the client is counted among the others.
    void connecting(Client client) {
        if (isReached()) {
            strangers.add(client);
        }
    }

    void gone(Client client) {
        strangers.remove(client);
    }

    /// Whether this request shows that the client has no place here.
    boolean refuses(Client client, Request request) {
        if (strangers.isEmpty() || !strangers.contains(client)) {
            return false;
        }
        if (client.isControl()) {
            strangers.remove(client);
            return false;
        }
        boolean isRefused = request.count() > 0 && !request.is(0, "auth");
        if (isRefused) {
            core.stats().connectionsRejected++;
            strangers.remove(client);
        }
        return isRefused;
    }

    void refuse(Connection connection) {
        core.stats().connectionsRejected++;
        byte[] reply = ("-" + REFUSAL + "\r\n").getBytes(StandardCharsets.US_ASCII);
        connection.send(reply, 0, reply.length);
        connection.closeAfterFlush();
    }

    /// Those that had their second.
    void refuseSilent() {
        long latest = core.clock().unixMillis() - PATIENCE_MILLIS;
        strangers.removeIf(client -> {
            boolean isRefused = !client.isControl() && client.createdMillis() < latest;
            if (isRefused) {
                refuse(client.connection());
            }
            return isRefused;
        });
    }
}
