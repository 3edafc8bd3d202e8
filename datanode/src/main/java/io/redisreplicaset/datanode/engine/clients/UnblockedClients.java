package io.redisreplicaset.datanode.engine.clients;

import io.redisreplicaset.datanode.command.client.Client;
import java.util.ArrayDeque;
import java.util.Deque;

/// Clients that were just unblocked. Their pipelined requests run at the end of the event-loop iteration, because
/// another client may be using the shared reply buffer now.
public final class UnblockedClients {
    private final Deque<Client> clients = new ArrayDeque<>();

    void add(Client client) {
        clients.add(client);
    }

    public void remove(Client client) {
        clients.remove(client);
    }

    /// Runs the pending requests of the unblocked clients, including any that are unblocked meanwhile.
    public void resumeAll() {
        for (Client next = clients.poll(); next != null; next = clients.poll()) {
            // A request that is held again may need its client's input to be read ahead.
            if ((!next.isBlocked() || next.holdReason() != null) && !next.isClosing()) {
                next.connection().resume();
            }
        }
    }
}
