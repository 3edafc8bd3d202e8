package io.redisreplicaset.datanode.engine.clients;

import io.redisreplicaset.datanode.command.client.Client;

/// All clients that wait, and the order in which they are served.
public record WaitingClients(
        ParkedClients parked, BlockedClients blocked, UnblockedClients unblocked, LostSlotClients lostSlots) {
    public void remove(Client client) {
        parked.remove(client);
        blocked.remove(client);
        unblocked.remove(client);
    }

    public void serve(long nowNanos) {
        lostSlots.release();
        blocked.serve();
        blocked.expire(nowNanos);
        parked.serve(nowNanos);
        unblocked.resumeAll();
    }

    public long nanosUntilNextRun(long nowNanos) {
        return parked.hasReadyClients() ? 0 : blocked.nextEndNanos(nowNanos);
    }
}
