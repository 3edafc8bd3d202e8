package io.redisreplicaset.datanode.engine.clients;

import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.config.Directives;
import io.redisreplicaset.datanode.engine.port.Environment;
import java.util.List;

/// Disconnects clients that have neither sent nor read anything for `timeout` seconds. Subscribers, monitors and
/// blocked clients are exempt.
public final class IdleClients {
    private IdleClients() {}

    public static void close(Environment env, ClientRegistry clients) {
        long timeoutMillis = env.settings().getLong(Directives.TIMEOUT_SECONDS) * 1000;
        if (timeoutMillis == 0) {
            return;
        }
        long now = env.clock().unixMillis();
        for (Client client : List.copyOf(clients.all())) {
            client.noteUnreadBytes(now);
            if (!mayIdle(client) && now - client.lastInteractionMillis() > timeoutMillis) {
                env.log().verbose("Closing idle client");
                client.connection().close();
            }
        }
    }

    private static boolean mayIdle(Client client) {
        return client.kind() != Client.Kind.NORMAL
                || (client.isBlocked() && !client.waitsForReplies())
                || client.isMonitor()
                || client.isStatusWatcher()
                // Keep idle connections from the operator and other nodes open. They would take a disconnect for a
                // failure of this node.
                || client.isControl()
                || client.subscriptions().count() > 0;
    }
}
