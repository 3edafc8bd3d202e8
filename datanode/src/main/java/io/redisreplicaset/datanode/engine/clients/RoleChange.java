package io.redisreplicaset.datanode.engine.clients;

import io.redisreplicaset.datanode.command.client.BlockReason;
import io.redisreplicaset.datanode.command.client.Client;
import io.redisreplicaset.datanode.command.client.ClientRegistry;
import io.redisreplicaset.datanode.engine.dispatch.ScriptYield;
import io.redisreplicaset.datanode.engine.port.ClientService;
import io.redisreplicaset.datanode.engine.propagation.ReplyGate;
import java.util.List;

/// What happens to the clients when this node's role changes.
public record RoleChange(
        ClientRegistry clients,
        ReplyGate replyGate,
        WaitingClients waiting,
        ClientHandoff handoff,
        ScriptYield scriptYield)
        implements ClientService {
    @Override
    public void dropClients(String error) {
        disconnectParked(BlockReason.Postponed.class, error);
        replyGate.dropAll();
        for (Client client : List.copyOf(clients.all())) {
            if (client.isOrdinary() && !client.isClosing()) {
                client.connection().close();
            }
        }
    }

    @Override
    public void dropBlockedClients(String error) {
        waiting.blocked().disconnectAll(error);
    }

    @Override
    public void handOffToNextMaster() {
        if (!scriptYield.isActive()) {
            handoff.handOffAll();
        }
    }

    /// Called when this node becomes a replica. Clients blocked in WAIT or in a command such as BLPOP get `error`
    /// and are disconnected.
    public void endWaits(String error) {
        disconnectParked(BlockReason.ForAcks.class, error);
        dropBlockedClients(error);
    }

    private void disconnectParked(Class<? extends BlockReason> reason, String error) {
        for (Client client : List.copyOf(clients.all())) {
            if (reason.isInstance(client.blockReason())) {
                waiting.parked().disconnectWithError(client, error);
            }
        }
    }
}
